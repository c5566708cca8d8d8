"""pyarrow writes and reads Parquet on S3, and uses folders."""
import os

import pyarrow
import pyarrow.fs
import pyarrow.parquet

s3 = pyarrow.fs.S3FileSystem(endpoint_override=os.environ['AWS_ENDPOINT_URL'], allow_bucket_creation=True, allow_bucket_deletion=True)
s3.create_dir('arrow/data/empty', recursive=True)
table = pyarrow.table({'number': list(range(200_000)), 'text': ['line %d' % number for number in range(200_000)]})
pyarrow.parquet.write_table(table, 'arrow/data/table.parquet', filesystem=s3)
assert pyarrow.parquet.read_table('arrow/data/table.parquet', filesystem=s3).equals(table)
some = pyarrow.parquet.read_table('arrow/data/table.parquet', filesystem=s3, columns=['number'], filters=[('number', '<', 10)])
assert some.num_rows == 10
with s3.open_output_stream('arrow/data/large') as stream:
    stream.write(b'x' * 12_000_000)
assert s3.get_file_info('arrow/data/large').size == 12_000_000
found = sorted(each.path for each in s3.get_file_info(pyarrow.fs.FileSelector('arrow', recursive=True)))
assert found == ['arrow/data', 'arrow/data/empty', 'arrow/data/large', 'arrow/data/table.parquet'], found
s3.move('arrow/data/large', 'arrow/data/moved')
s3.delete_file('arrow/data/moved')
s3.delete_dir('arrow/data')
assert s3.get_file_info('arrow/data').type == pyarrow.fs.FileType.NotFound
s3.delete_dir('arrow')
