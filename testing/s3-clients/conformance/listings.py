"""Object listings with every V1 and V2 parameter, and multipart upload listings."""
from world import bucket, bucket_with, main, anonymous, other, refusal, same, send

KEYS = ['a', 'a-b', 'a/', 'a/b', 'a/c/d', 'b', 'b0', 'c d', 'c+d', 'é/ü']


def keys(page):
    return [each['Key'] for each in page.get('Contents', [])]


def prefixes(page):
    return [each['Prefix'] for each in page.get('CommonPrefixes', [])]


def order():
    made = bucket_with(*reversed(KEYS))
    expected = sorted(KEYS, key=lambda key: key.encode())
    same(keys(main().list_objects(Bucket=made)), expected)
    same(keys(main().list_objects_v2(Bucket=made)), expected)
    same([each['Key'] for each in main().list_object_versions(Bucket=made)['Versions']], expected)


def pages():
    made = bucket_with(*KEYS)
    expected = sorted(KEYS, key=lambda key: key.encode())
    for size in (1, 2, 3, 7, 10, 11):
        marker, found = '', []
        while True:
            page = main().list_objects(Bucket=made, MaxKeys=size, Marker=marker)
            same(page['MaxKeys'], size)
            found += keys(page)
            if not page['IsTruncated']:
                break
            same(len(keys(page)), size)
            marker = keys(page)[-1]
        same(found, expected)
        found = [key for page in main().get_paginator('list_objects_v2').paginate(Bucket=made, PaginationConfig={'PageSize': size})
                 for key in keys(page)]
        same(found, expected)


def pages_with_delimiter():
    made = bucket_with('a/1', 'a/2', 'b', 'c/1', 'c/2', 'd')
    for size in (1, 2, 3, 4, 5):
        found, arguments = [], {}
        while True:
            page = main().list_objects(Bucket=made, Delimiter='/', MaxKeys=size, **arguments)
            found += sorted(keys(page) + prefixes(page))
            if not page['IsTruncated']:
                assert 'NextMarker' not in page
                break
            same(page['NextMarker'], found[-1])
            arguments = {'Marker': page['NextMarker']}
        same(found, ['a/', 'b', 'c/', 'd'])
        paginator = main().get_paginator('list_objects_v2').paginate(Bucket=made, Delimiter='/', PaginationConfig={'PageSize': size})
        parts = [page for page in paginator]
        same([each for page in parts for each in sorted(keys(page) + prefixes(page))], ['a/', 'b', 'c/', 'd'])
        assert all(page['KeyCount'] == len(keys(page)) + len(prefixes(page)) <= size for page in parts)


def next_marker_only_with_delimiter():
    made = bucket_with('a', 'b')
    page = main().list_objects(Bucket=made, MaxKeys=1)
    assert page['IsTruncated'] and 'NextMarker' not in page


def delimiters():
    made = bucket_with('bar', 'baz', 'cab', 'foo', 'x/y', 'p%q', 'p q')
    for delimiter, found, common in (
            ('a', ['foo', 'p q', 'p%q', 'x/y'], ['ba', 'ca']), ('/', ['bar', 'baz', 'cab', 'foo', 'p q', 'p%q'], ['x/']),
            ('%', ['bar', 'baz', 'cab', 'foo', 'p q', 'x/y'], ['p%']), (' ', ['bar', 'baz', 'cab', 'foo', 'p%q', 'x/y'], ['p ']),
            ('oo', ['bar', 'baz', 'cab', 'p q', 'p%q', 'x/y'], ['foo']), ('.', ['bar', 'baz', 'cab', 'foo', 'p q', 'p%q', 'x/y'], []),
            ('\n', ['bar', 'baz', 'cab', 'foo', 'p q', 'p%q', 'x/y'], [])):
        for call in (main().list_objects, main().list_objects_v2):
            page = call(Bucket=made, Delimiter=delimiter)
            same((delimiter, keys(page), prefixes(page), page['Delimiter']), (delimiter, found, common, delimiter))
    for call in (main().list_objects, main().list_objects_v2):
        page = call(Bucket=made, Delimiter='')
        same((len(keys(page)), 'Delimiter' in page), (7, False))


def prefix():
    made = bucket_with('foo/bar', 'foo/baz', 'quux', 'foo/c/d')
    for call in (main().list_objects, main().list_objects_v2):
        page = call(Bucket=made, Prefix='foo/')
        same((keys(page), page['Prefix']), (['foo/bar', 'foo/baz', 'foo/c/d'], 'foo/'))
        same(keys(call(Bucket=made, Prefix='ba')), [])
        same(keys(call(Bucket=made, Prefix='\n')), [])
        same(len(keys(call(Bucket=made, Prefix=''))), 4)
        page = call(Bucket=made, Prefix='foo/', Delimiter='/')
        same((keys(page), prefixes(page)), (['foo/bar', 'foo/baz'], ['foo/c/']))
        page = call(Bucket=made, Prefix='fo', Delimiter='/')
        same((keys(page), prefixes(page)), ([], ['foo/']))
        page = call(Bucket=made, Prefix='/', Delimiter='/')
        same((keys(page), prefixes(page)), ([], []))


def limits():
    made = bucket_with('a', 'b')
    for call in (main().list_objects, main().list_objects_v2):
        page = call(Bucket=made, MaxKeys=0)
        same((page['IsTruncated'], keys(page), page['MaxKeys']), (False, [], 0))
        same(call(Bucket=made)['MaxKeys'], 1000)
        same(len(keys(call(Bucket=made, MaxKeys=5000))), 2)
    for query in ('max-keys=-1', 'max-keys=blah', 'list-type=2&max-keys=blah', 'list-type=2&max-keys=-1', 'versions&max-keys=x',
                  'encoding-type=base64', 'list-type=2&encoding-type=x', 'uploads&max-uploads=-1'):
        same((query, send('GET', '/%s?%s' % (made, query)).code), (query, 'InvalidArgument'))
    same(send('GET', '/%s?max-keys=' % made).status, 200)


def markers():
    made = bucket_with('bar', 'baz', 'foo', 'quxx')
    for marker, found in (('baz', ['foo', 'quxx']), ('blah', ['foo', 'quxx']), ('zzz', []), ('', ['bar', 'baz', 'foo', 'quxx']),
                          ('\n', ['bar', 'baz', 'foo', 'quxx'])):
        page = main().list_objects(Bucket=made, Marker=marker)
        same((keys(page), page['Marker'], page['IsTruncated']), (found, marker, False))
        page = main().list_objects_v2(Bucket=made, StartAfter=marker)
        same((keys(page), page['IsTruncated']), (found, False))
        assert marker == '' or page['StartAfter'] == marker


def continuation():
    made = bucket_with('bar', 'baz', 'foo', 'quxx')
    first = main().list_objects_v2(Bucket=made, MaxKeys=1, StartAfter='bar')
    token = first['NextContinuationToken']
    second = main().list_objects_v2(Bucket=made, ContinuationToken=token, StartAfter='bar')
    same((keys(first), keys(second), second['ContinuationToken'], second['StartAfter']), (['baz'], ['foo', 'quxx'], token, 'bar'))
    assert 'NextContinuationToken' not in second
    empty = main().list_objects_v2(Bucket=made, ContinuationToken='')
    same((len(keys(empty)), empty['ContinuationToken'], empty['IsTruncated']), (4, '', False))


def owners():
    made = bucket_with('k')
    owner = main().list_buckets()['Owner']
    same(main().list_objects(Bucket=made)['Contents'][0]['Owner'], owner)
    assert 'Owner' not in main().list_objects_v2(Bucket=made)['Contents'][0]
    same(main().list_objects_v2(Bucket=made, FetchOwner=True)['Contents'][0]['Owner'], owner)
    assert 'Owner' not in main().list_objects_v2(Bucket=made, FetchOwner=False)['Contents'][0]


def details():
    made = bucket()
    put = main().put_object(Bucket=made, Key='k', Body=b'hello', StorageClass='STANDARD_IA')
    found = main().list_objects_v2(Bucket=made)['Contents'][0]
    same((found['ETag'], found['Size'], found['StorageClass']), (put['ETag'], 5, 'STANDARD_IA'))
    same(found['LastModified'].replace(microsecond=0), main().head_object(Bucket=made, Key='k')['LastModified'])
    same(found['ChecksumAlgorithm'], ['CRC32'])
    page = main().list_objects_v2(Bucket=made)
    same((page['Name'], page['KeyCount'], page['MaxKeys'], page['IsTruncated']), (made, 1, 1000, False))


def encoding():
    made = bucket_with('a+b', 'a b', 'ä/x', 'q"<&>')
    plain = send('GET', '/%s?list-type=2' % made).body.decode()
    assert '<Key>a+b</Key>' in plain and '<Key>ä/x</Key>' in plain and '&lt;&amp;' in plain, plain
    coded = send('GET', '/%s?list-type=2&encoding-type=url&delimiter=%%2F&prefix=a' % made).body.decode()
    assert '<EncodingType>url</EncodingType>' in coded and '<Key>a%2Bb</Key>' in coded, coded
    same(sorted(keys(main().list_objects_v2(Bucket=made))), sorted(['a+b', 'a b', 'ä/x', 'q"<&>']))


def without_a_key():
    made = bucket_with('k')
    for call in (anonymous().list_objects, anonymous().list_objects_v2, other().list_objects):
        same(refusal(call, Bucket=made), (403, 'AccessDenied'))
    main().put_bucket_acl(Bucket=made, ACL='public-read')
    for call in (anonymous().list_objects, anonymous().list_objects_v2, other().list_objects):
        same(keys(call(Bucket=made)), ['k'])


def versions():
    made = bucket_with('a', 'b/1', 'b/2')
    page = main().list_object_versions(Bucket=made, MaxKeys=1)
    same((page['IsTruncated'], page['NextKeyMarker'], page['Versions'][0]['VersionId']), (True, 'a', 'null'))
    page = main().list_object_versions(Bucket=made, KeyMarker='a')
    same([each['Key'] for each in page['Versions']], ['b/1', 'b/2'])
    page = main().list_object_versions(Bucket=made, Delimiter='/', Prefix='')
    same(([each['Key'] for each in page['Versions']], prefixes(page)), (['a'], ['b/']))
    assert page['Versions'][0]['IsLatest'] and page['Versions'][0]['Size'] == 1


def uploads():
    made = bucket()
    ids = {key: main().create_multipart_upload(Bucket=made, Key=key)['UploadId'] for key in ('a', 'b/1', 'b/2', 'c')}
    twice = main().create_multipart_upload(Bucket=made, Key='a')['UploadId']
    page = main().list_multipart_uploads(Bucket=made)
    same([each['Key'] for each in page['Uploads']], ['a', 'a', 'b/1', 'b/2', 'c'])
    same({each['UploadId'] for each in page['Uploads']}, set(ids.values()) | {twice})
    assert all(each['Initiator'] and each['Owner'] and each['Initiated'] for each in page['Uploads'])
    page = main().list_multipart_uploads(Bucket=made, Delimiter='/')
    same(([each['Key'] for each in page['Uploads']], prefixes(page)), (['a', 'a', 'c'], ['b/']))
    same([each['Key'] for each in main().list_multipart_uploads(Bucket=made, Prefix='b/')['Uploads']], ['b/1', 'b/2'])
    found = [each['Key'] for page in main().get_paginator('list_multipart_uploads').paginate(
        Bucket=made, PaginationConfig={'PageSize': 1}) for each in page.get('Uploads', [])]
    same(found, ['a', 'a', 'b/1', 'b/2', 'c'])


CASES = [order, pages, pages_with_delimiter, next_marker_only_with_delimiter, delimiters, prefix, limits, markers, continuation, owners,
         details, encoding, without_a_key, versions, uploads]
