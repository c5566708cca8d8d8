"""s3fs writes, reads and moves files."""
import s3fs

files = s3fs.S3FileSystem()
files.mkdir('fsspec')
with files.open('fsspec/a/small', 'wb') as stream:
    stream.write(b'hello')
with files.open('fsspec/a/large', 'wb') as stream:
    for _ in range(12):
        stream.write(b'x' * 5_000_000)
assert files.cat('fsspec/a/small') == b'hello'
assert files.info('fsspec/a/large')['size'] == 60_000_000
assert sorted(files.find('fsspec')) == ['fsspec/a/large', 'fsspec/a/small']
with files.open('fsspec/a/large', 'rb') as stream:
    stream.seek(59_999_995)
    assert stream.read() == b'xxxxx'
files.copy('fsspec/a/small', 'fsspec/b')
files.mv('fsspec/b', 'fsspec/c')
assert not files.exists('fsspec/b') and files.exists('fsspec/c')
files.rm('fsspec', recursive=True)
assert not files.exists('fsspec')
