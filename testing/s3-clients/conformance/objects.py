"""Objects: contents, metadata, unusual headers, ranges, conditions, bulk deletes, and attributes."""
import base64
import datetime
import hashlib

from world import MAIN, bucket, bucket_with, main, anonymous, refusal, same, send


def read(made, key, **arguments):
    return main().get_object(Bucket=made, Key=key, **arguments)['Body'].read()


def round_trip():
    made = bucket()
    for size in (0, 1, 1000, 3 << 20):
        body = b'x' * size
        put = main().put_object(Bucket=made, Key='k', Body=body)
        same(put['ETag'], '"%s"' % hashlib.md5(body).hexdigest())
        got = main().get_object(Bucket=made, Key='k')
        same((got['Body'].read() == body, got['ContentLength'], got['ETag'], got['AcceptRanges']), (True, size, put['ETag'], 'bytes'))
    same(refusal(main().get_object, Bucket=made, Key='absent'), (404, 'NoSuchKey'))
    same(refusal(main().head_object, Bucket=made, Key='absent'), (404, '404'))
    same(refusal(main().delete_object, Bucket=made, Key='absent'), (204, ''))


def metadata():
    made = bucket()
    sent = {'CacheControl': 'max-age=14400', 'ContentDisposition': 'attachment; filename="a b"', 'ContentEncoding': 'gzip',
            'ContentLanguage': 'de', 'ContentType': 'text/x-odd', 'WebsiteRedirectLocation': '/elsewhere',
            'Metadata': {'meta1': 'one', 'empty': ''}}
    main().put_object(Bucket=made, Key='k', Body=b'x', Expires=datetime.datetime(2030, 1, 2), **sent)
    for found in (main().head_object(Bucket=made, Key='k'), main().get_object(Bucket=made, Key='k')):
        same({name: found.get(name) for name in sent}, sent)
        same(found['ExpiresString'], 'Wed, 02 Jan 2030 00:00:00 GMT')
    main().put_object(Bucket=made, Key='k', Body=b'x')
    again = main().head_object(Bucket=made, Key='k')
    same((again['Metadata'], again['ContentType']), ({}, 'binary/octet-stream'))
    same(refusal(main().put_object, Bucket=made, Key='k', Metadata={'m': 'x' * 2100}), (400, 'MetadataTooLarge'))


def overrides():
    made = bucket_with('k')
    found = main().get_object(
        Bucket=made, Key='k', ResponseCacheControl='no-cache', ResponseContentDisposition='bla', ResponseContentEncoding='aaa',
        ResponseContentLanguage='esperanto', ResponseContentType='foo/bar', ResponseExpires=datetime.datetime(2030, 1, 2))
    same((found['CacheControl'], found['ContentDisposition'], found['ContentEncoding'], found['ContentLanguage'], found['ContentType'],
          found['ExpiresString']), ('no-cache', 'bla', 'aaa', 'esperanto', 'foo/bar', 'Wed, 02 Jan 2030 00:00:00 GMT'))
    main().put_object_acl(Bucket=made, Key='k', ACL='public-read')
    same(refusal(anonymous().get_object, Bucket=made, Key='k', ResponseContentType='foo/bar')[0], 400)


def odd_headers():
    made = bucket()
    path = '/%s/k' % made
    for late, status in (
            ({'Content-Length': None}, 411), ({'Content-Length': '-1'}, 400), ({'Content-Length': 'x'}, 400),
            ({'Expect': ''}, 200), ({'Content-Type': ''}, 200), ({'Authorization': None}, 403),
            ({'Authorization': ''}, 403), ({'Authorization': 'AWS HAHAHA'}, 400), ({'Authorization': 'Basic eDp5'}, 400),
            ({'Date': 'Bad Date'}, 200), ({'Date': ''}, 200), ({'X-Amz-Date': 'Bad Date'}, 403), ({'X-Amz-Date': ''}, 403),
            ({'X-Amz-Date': '20100707T215304Z'}, 403), ({'X-Amz-Date': '99990707T215304Z'}, 403),
            ({'X-Amz-Date': '19500707T215304Z'}, 403)):
        length = 'Content-Length' not in late
        same((late, send('PUT', path, body=b'' if not length else b'bar', late=late, length=length).status), (late, status))


def digests():
    made = bucket()
    right = base64.b64encode(hashlib.md5(b'bar').digest()).decode()
    wrong = base64.b64encode(hashlib.md5(b'other').digest()).decode()
    for value, status, code in ((right, 200, ''), (wrong, 400, 'BadDigest'), ('YWJyYWNhZGFicmE=', 400, 'InvalidDigest'),
                                ('', 400, 'InvalidDigest'), ('!', 400, 'InvalidDigest')):
        answer = send('PUT', '/%s/md5' % made, {'Content-MD5': value}, b'bar')
        same((value, answer.status, answer.code), (value, status, code))
    answer = send('PUT', '/%s/k' % made, {'X-Amz-Content-SHA256': hashlib.sha256(b'x').hexdigest()}, b'bar')
    same((answer.status, answer.code), (400, 'XAmzContentSHA256Mismatch'))
    same(refusal(main().get_object, Bucket=made, Key='k'), (404, 'NoSuchKey'))


def ranges():
    made = bucket()
    main().put_object(Bucket=made, Key='k', Body=b'testcontent')
    for wanted, body, described in (
            ('bytes=4-7', b'cont', 'bytes 4-7/11'), ('bytes=4-', b'content', 'bytes 4-10/11'), ('bytes=-7', b'content', 'bytes 4-10/11'),
            ('bytes=4-100', b'content', 'bytes 4-10/11'), ('bytes=0-0', b't', 'bytes 0-0/11'), ('bytes=-100', b'testcontent', 'bytes 0-10/11')):
        got = main().get_object(Bucket=made, Key='k', Range=wanted)
        same((got['Body'].read(), got['ContentRange'], got['ResponseMetadata']['HTTPStatusCode'], got['ContentLength']),
             (body, described, 206, len(body)))
        head = main().head_object(Bucket=made, Key='k', Range=wanted)
        same((head['ContentLength'], head['ResponseMetadata']['HTTPStatusCode']), (len(body), 206))
    same(refusal(main().get_object, Bucket=made, Key='k', Range='bytes=40-50'), (416, 'InvalidRange'))
    main().put_object(Bucket=made, Key='empty', Body=b'')
    same(refusal(main().get_object, Bucket=made, Key='empty', Range='bytes=40-50'), (416, 'InvalidRange'))


def conditions():
    made = bucket_with('foo')
    now = main().head_object(Bucket=made, Key='foo')
    tag, modified = now['ETag'], now['LastModified']
    day = datetime.timedelta(days=1)
    for arguments, expected in (
            ({'IfMatch': tag}, 200), ({'IfMatch': '"ABCORZ"'}, 412), ({'IfMatch': '*'}, 200), ({'IfNoneMatch': tag}, 304),
            ({'IfNoneMatch': 'ABCORZ'}, 200), ({'IfModifiedSince': modified - day}, 200), ({'IfModifiedSince': modified}, 304),
            ({'IfUnmodifiedSince': modified - day}, 412), ({'IfUnmodifiedSince': modified + day}, 200),
            ({'IfMatch': tag, 'IfUnmodifiedSince': modified - day}, 200), ({'IfNoneMatch': tag, 'IfModifiedSince': modified - day}, 304)):
        for call in (main().get_object, main().head_object):
            same((arguments, refusal(call, Bucket=made, Key='foo', **arguments)[0]), (arguments, expected))


def conditional_writes():
    made = bucket_with('foo')
    tag = main().head_object(Bucket=made, Key='foo')['ETag']
    put = main().put_object
    same(refusal(put, Bucket=made, Key='foo', Body=b'2', IfNoneMatch='*'), (412, 'PreconditionFailed'))
    same(refusal(put, Bucket=made, Key='foo', Body=b'2', IfMatch='"ABCORZ"'), (412, 'PreconditionFailed'))
    same(refusal(put, Bucket=made, Key='bar', Body=b'2', IfMatch=tag), (404, 'NoSuchKey'))
    same(read(made, 'foo'), b'foo')
    same(refusal(put, Bucket=made, Key='foo', Body=b'2', IfMatch=tag), (200, ''))
    same(refusal(put, Bucket=made, Key='bar', Body=b'2', IfNoneMatch='*'), (200, ''))
    same(refusal(main().delete_object, Bucket=made, Key='foo', IfMatch=tag), (412, 'PreconditionFailed'))
    same(refusal(main().delete_object, Bucket=made, Key='foo', IfMatch='*'), (204, ''))


def many():
    made = bucket_with('a', 'b', 'c<&>')
    found = main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'a'}, {'Key': 'c<&>'}, {'Key': 'absent'}]})
    same(([each['Key'] for each in found['Deleted']], 'Errors' in found), (['a', 'c<&>', 'absent'], False))
    assert 'Deleted' not in main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'b'}], 'Quiet': True})
    assert 'Contents' not in main().list_objects_v2(Bucket=made)
    too_many = {'Objects': [{'Key': str(number)} for number in range(1001)]}
    same(refusal(main().delete_objects, Bucket=made, Delete=too_many), (400, 'MalformedXML'))
    same(send('POST', '/%s?delete' % made, body=b'<Delete></Delete>').code, 'MalformedXML')
    found = anonymous().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'a'}]})
    same([each['Code'] for each in found['Errors']], ['AccessDenied'])


def conditional_deletions():
    made = bucket_with('a', 'b')
    tag = main().head_object(Bucket=made, Key='a')['ETag']
    found = main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'a', 'ETag': tag}, {'Key': 'b', 'ETag': tag}]})
    same(([each['Key'] for each in found['Deleted']], [each['Code'] for each in found['Errors']]), (['a'], ['PreconditionFailed']))
    found = main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'b', 'Size': 2}]})
    same([each['Code'] for each in found['Errors']], ['PreconditionFailed'])
    found = main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'b', 'Size': 1}]})
    same([each['Key'] for each in found['Deleted']], ['b'])


def keys():
    made = bucket()
    for key in ('a b', 'a+b', 'ä€😀', 'a%20b', "a'b", 'a~b', 'a&b=c', 'a:b', 'a;b', 'a?b', 'a#b', 'a*b', 'a(b)', 'a@b', '_a', ' a ', '.a',
                'x' * 255, 'a/b/c', 'd/', '"', '\\', '|', '\t', 'a\x7fb'):
        main().put_object(Bucket=made, Key=key, Body=key.encode())
        same(read(made, key), key.encode())
        same([each['Key'] for each in main().list_objects_v2(Bucket=made)['Contents']], [key])
        main().delete_object(Bucket=made, Key=key)
    same(refusal(main().put_object, Bucket=made, Key='x' * 1025), (400, 'KeyTooLongError'))


def attributes():
    made = bucket()
    put = main().put_object(Bucket=made, Key='k', Body=b'hello', ChecksumAlgorithm='SHA256')
    wanted = ['ETag', 'Checksum', 'ObjectParts', 'StorageClass', 'ObjectSize']
    found = main().get_object_attributes(Bucket=made, Key='k', ObjectAttributes=wanted)
    same((found['ETag'], found['ObjectSize'], found['StorageClass'], found['Checksum']['ChecksumSHA256'], 'ObjectParts' in found),
         (put['ETag'].strip('"'), 5, 'STANDARD', put['ChecksumSHA256'], False))
    same(send('GET', '/%s/k?attributes' % made).code, 'InvalidArgument')
    same(send('GET', '/%s/k?attributes' % made, {'x-amz-object-attributes': 'Nonsense'}).code, 'InvalidArgument')


def storage_classes():
    made = bucket()
    for each in ('STANDARD_IA', 'ONEZONE_IA', 'INTELLIGENT_TIERING', 'GLACIER', 'DEEP_ARCHIVE', 'GLACIER_IR', 'REDUCED_REDUNDANCY'):
        main().put_object(Bucket=made, Key=each, Body=b'x', StorageClass=each)
        same(main().head_object(Bucket=made, Key=each)['StorageClass'], each)
    assert 'StorageClass' not in main().put_object(Bucket=made, Key='k') and 'StorageClass' not in main().head_object(Bucket=made, Key='k')
    same(refusal(main().put_object, Bucket=made, Key='k', StorageClass='NONSENSE'), (400, 'InvalidStorageClass'))


def methods():
    made = bucket_with('k')
    same(send('PATCH', '/%s/k' % made).status, 405)
    same(send('POST', '/%s/k' % made).status, 405)
    same(send('PUT', '/').status, 405)
    same(send('GET', '/%s/k?torrent' % made).status in (400, 404, 405, 501), True)
    same(send('GET', '/%s/k' % made, credentials=MAIN).body, b'k')


CASES = [round_trip, metadata, overrides, odd_headers, digests, ranges, conditions, conditional_writes, many, conditional_deletions, keys,
         attributes, storage_classes, methods]
