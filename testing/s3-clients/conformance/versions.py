"""Versions of objects: ids, delete markers, listings, and requests for one version."""
from world import bucket, main, other, refusal, same, send


def versioned(status='Enabled'):
    made = bucket()
    main().put_bucket_versioning(Bucket=made, VersioningConfiguration={'Status': status})
    return made


def put(made, key, *bodies):
    return [main().put_object(Bucket=made, Key=key, Body=body)['VersionId'] for body in bodies]


def read(made, key, **arguments):
    return main().get_object(Bucket=made, Key=key, **arguments)['Body'].read()


def listed(made, **arguments):
    page = main().list_object_versions(Bucket=made, **arguments)
    return ([(each['Key'], each['VersionId'], each['IsLatest']) for each in page.get('Versions', [])],
            [(each['Key'], each['VersionId'], each['IsLatest']) for each in page.get('DeleteMarkers', [])])


def states():
    made = bucket()
    same('Status' in main().get_bucket_versioning(Bucket=made), False)
    for status in ('Enabled', 'Suspended', 'Enabled'):
        main().put_bucket_versioning(Bucket=made, VersioningConfiguration={'Status': status})
        same(main().get_bucket_versioning(Bucket=made)['Status'], status)
    start, end = b'<VersioningConfiguration>', b'</VersioningConfiguration>'
    same(send('PUT', '/%s?versioning' % made, body=start + end).code, 'IllegalVersioningConfigurationException')
    same(send('PUT', '/%s?versioning' % made, body=start + b'<Status>Odd</Status>' + end).status, 400)
    same(send('PUT', '/%s?versioning' % made, body=b'<nonsense').code, 'MalformedXML')


def reads():
    made = versioned()
    first, second = put(made, 'k', b'one', b'two')
    same((first != second, read(made, 'k'), read(made, 'k', VersionId=first), read(made, 'k', VersionId=second)),
         (True, b'two', b'one', b'two'))
    same(main().head_object(Bucket=made, Key='k')['VersionId'], second)
    same(main().head_object(Bucket=made, Key='k', VersionId=first)['ContentLength'], 3)
    same(main().get_object(Bucket=made, Key='k', VersionId=first)['VersionId'], first)
    same(refusal(main().get_object, Bucket=made, Key='k', VersionId='nonsense')[0], 400)
    same(send('GET', '/%s/k?versionId=' % made).code, 'InvalidArgument')
    gone = first[:-4] + ('0000' if first[-4:] != '0000' else '1111')
    same(refusal(main().get_object, Bucket=made, Key='k', VersionId=gone), (404, 'NoSuchVersion'))
    same(listed(made), ([('k', second, True), ('k', first, False)], []))


def deletions():
    made = versioned()
    first, second = put(made, 'k', b'one', b'two')
    marker = main().delete_object(Bucket=made, Key='k')
    same((marker['DeleteMarker'], marker['VersionId'] not in (first, second)), (True, True))
    same(refusal(main().get_object, Bucket=made, Key='k'), (404, 'NoSuchKey'))
    answer = send('GET', '/%s/k' % made)
    same((answer.headers['x-amz-delete-marker'], answer.headers['x-amz-version-id']), ('true', marker['VersionId']))
    answer = send('HEAD', '/%s/k' % made)
    same((answer.status, answer.headers['x-amz-delete-marker']), (404, 'true'))
    same(refusal(main().get_object, Bucket=made, Key='k', VersionId=marker['VersionId']), (405, 'MethodNotAllowed'))
    same(refusal(main().head_object, Bucket=made, Key='k', VersionId=marker['VersionId'])[0], 405)
    same(read(made, 'k', VersionId=second), b'two')
    same('Contents' in main().list_objects_v2(Bucket=made), False)
    same(listed(made), ([('k', second, False), ('k', first, False)], [('k', marker['VersionId'], True)]))
    same(refusal(main().delete_bucket, Bucket=made), (409, 'BucketNotEmpty'))
    undone = main().delete_object(Bucket=made, Key='k', VersionId=marker['VersionId'])
    same((undone['DeleteMarker'], undone['VersionId'], read(made, 'k')), (True, marker['VersionId'], b'two'))
    gone = main().delete_object(Bucket=made, Key='k', VersionId=second)
    same(('DeleteMarker' in gone, gone['VersionId'], read(made, 'k')), (False, second, b'one'))
    same(refusal(main().delete_object, Bucket=made, Key='k', VersionId=second), (204, ''))
    main().delete_object(Bucket=made, Key='k', VersionId=first)
    same(listed(made), ([], []))
    same(refusal(main().get_object, Bucket=made, Key='k', VersionId=first), (404, 'NoSuchVersion'))
    same(main().delete_object(Bucket=made, Key='never')['DeleteMarker'], True)
    marker = listed(made)[1][0]
    same(marker[0], 'never')
    main().delete_object(Bucket=made, Key='never', VersionId=marker[1])
    same(refusal(main().delete_bucket, Bucket=made), (204, ''))


def many():
    made = versioned()
    ids = put(made, 'a', b'1', b'2') + put(made, 'b', b'3')
    found = main().delete_objects(Bucket=made, Delete={'Objects': [
        {'Key': 'a', 'VersionId': ids[0]}, {'Key': 'a', 'VersionId': ids[1]}, {'Key': 'b'}]})['Deleted']
    same([(each['Key'], each.get('VersionId')) for each in found], [('a', ids[0]), ('a', ids[1]), ('b', None)])
    same((found[2]['DeleteMarker'], found[2]['DeleteMarkerVersionId']), (True, listed(made)[1][0][1]))
    found = main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'b', 'VersionId': found[2]['DeleteMarkerVersionId']}]})['Deleted']
    same((found[0]['DeleteMarker'], found[0]['DeleteMarkerVersionId'], found[0]['VersionId']), (True, found[0]['VersionId'], found[0]['VersionId']))
    same((read(made, 'b'), listed(made)), (b'3', ([('b', ids[2], True)], [])))


def without_id():
    made = bucket()
    same('VersionId' in main().put_object(Bucket=made, Key='k', Body=b'old'), False)
    main().put_bucket_versioning(Bucket=made, VersioningConfiguration={'Status': 'Enabled'})
    same((main().head_object(Bucket=made, Key='k')['VersionId'], read(made, 'k', VersionId='null')), ('null', b'old'))
    new, = put(made, 'k', b'new')
    same((read(made, 'k'), read(made, 'k', VersionId='null')), (b'new', b'old'))
    main().put_bucket_versioning(Bucket=made, VersioningConfiguration={'Status': 'Suspended'})
    same('VersionId' in main().put_object(Bucket=made, Key='k', Body=b'third'), False)
    same((read(made, 'k'), read(made, 'k', VersionId='null'), read(made, 'k', VersionId=new)), (b'third', b'third', b'new'))
    same(listed(made), ([('k', 'null', True), ('k', new, False)], []))
    marker = main().delete_object(Bucket=made, Key='k')
    same((marker['DeleteMarker'], marker['VersionId']), (True, 'null'))
    same(listed(made), ([('k', new, False)], [('k', 'null', True)]))
    main().delete_object(Bucket=made, Key='k', VersionId='null')
    same((read(made, 'k'), listed(made)), (b'new', ([('k', new, True)], [])))


def attributes_of_versions():
    made = versioned()
    first, second = put(made, 'k', b'one', b'two')
    main().put_object_tagging(Bucket=made, Key='k', VersionId=first, Tagging={'TagSet': [{'Key': 'a', 'Value': '1'}]})
    found = main().get_object_tagging(Bucket=made, Key='k', VersionId=first)
    same((found['TagSet'], found['VersionId']), ([{'Key': 'a', 'Value': '1'}], first))
    same(main().get_object_tagging(Bucket=made, Key='k')['TagSet'], [])
    main().put_object_acl(Bucket=made, Key='k', VersionId=first, ACL='public-read')
    same(len(main().get_object_acl(Bucket=made, Key='k', VersionId=first)['Grants']), 2)
    same(len(main().get_object_acl(Bucket=made, Key='k', VersionId=second)['Grants']), 1)
    same((refusal(other().get_object, Bucket=made, Key='k', VersionId=first)[0], refusal(other().get_object, Bucket=made, Key='k')[0]),
         (200, 403))
    found = main().get_object_attributes(Bucket=made, Key='k', VersionId=first, ObjectAttributes=['ObjectSize', 'ETag'])
    same((found['VersionId'], found['ObjectSize']), (first, 3))
    main().delete_object_tagging(Bucket=made, Key='k', VersionId=first)
    same(main().get_object_tagging(Bucket=made, Key='k', VersionId=first)['TagSet'], [])


def copies():
    made, target = versioned(), versioned()
    first, second = put(made, 'k', b'one', b'two')
    done = main().copy_object(Bucket=target, Key='c', CopySource={'Bucket': made, 'Key': 'k', 'VersionId': first})
    same((done['CopySourceVersionId'], done['VersionId'] != first, read(target, 'c')), (first, True, b'one'))
    done = main().copy_object(Bucket=made, Key='k', CopySource={'Bucket': made, 'Key': 'k', 'VersionId': first})
    same((read(made, 'k'), len(listed(made)[0])), (b'one', 3))
    marker = main().delete_object(Bucket=made, Key='k')['VersionId']
    same(refusal(main().copy_object, Bucket=target, Key='c', CopySource={'Bucket': made, 'Key': 'k'}), (404, 'NoSuchKey'))
    same(refusal(main().copy_object, Bucket=target, Key='c', CopySource={'Bucket': made, 'Key': 'k', 'VersionId': marker})[0], 400)
    begun = main().create_multipart_upload(Bucket=target, Key='p')['UploadId']
    part = main().upload_part_copy(
        Bucket=target, Key='p', UploadId=begun, PartNumber=1, CopySource={'Bucket': made, 'Key': 'k', 'VersionId': second})
    same(part['CopySourceVersionId'], second)
    done = main().complete_multipart_upload(Bucket=target, Key='p', UploadId=begun, MultipartUpload={
        'Parts': [{'PartNumber': 1, 'ETag': part['CopyPartResult']['ETag']}]})
    same((read(target, 'p'), main().head_object(Bucket=target, Key='p')['VersionId']), (b'two', done['VersionId']))


def listings():
    made = versioned()
    ids = {key: put(made, key, b'1', b'2', b'3')[::-1] for key in ('a', 'a-b', 'b/1', 'b/2', 'c')}
    marker = main().delete_object(Bucket=made, Key='c')['VersionId']
    expected = [(key, each) for key in ids for each in (([marker] if key == 'c' else []) + ids[key])]
    for size in (1, 2, 3, 5, 16, 20):
        found, arguments = [], {}
        while True:
            page = main().list_object_versions(Bucket=made, MaxKeys=size, **arguments)
            both = page.get('Versions', []) + page.get('DeleteMarkers', [])
            order = {pair: number for number, pair in enumerate(expected)}
            found += sorted(((each['Key'], each['VersionId']) for each in both), key=order.get)
            if not page['IsTruncated']:
                break
            same(len(both), size)
            arguments = {'KeyMarker': page['NextKeyMarker'], 'VersionIdMarker': page['NextVersionIdMarker']}
        same((size, found), (size, expected))
    page = main().list_object_versions(Bucket=made, Delimiter='/', Prefix='b')
    same(([each['Prefix'] for each in page['CommonPrefixes']], 'Versions' in page), (['b/'], False))
    same([each[0] for each in listed(made, KeyMarker='b/1')[0]], ['b/2'] * 3 + ['c'] * 3)
    same([each[1] for each in listed(made, KeyMarker='a', VersionIdMarker=ids['a'][0], Prefix='a')[0]], ids['a'][1:] + ids['a-b'])
    same(refusal(main().list_object_versions, Bucket=made, VersionIdMarker=ids['a'][0])[0], 400)
    page = main().list_object_versions(Bucket=made, Prefix='a', MaxKeys=1)
    first = page['Versions'][0]
    same((first['Size'], first['StorageClass'], first['ETag'], first['Owner'], page['Prefix'], page['MaxKeys'], page['Name']),
         (1, 'STANDARD', main().head_object(Bucket=made, Key='a')['ETag'], main().list_buckets()['Owner'], 'a', 1, made))


def conditions():
    made = versioned()
    same(refusal(main().put_object, Bucket=made, Key='k', Body=b'1', IfNoneMatch='*'), (200, ''))
    same(refusal(main().put_object, Bucket=made, Key='k', Body=b'2', IfNoneMatch='*'), (412, 'PreconditionFailed'))
    main().delete_object(Bucket=made, Key='k')
    same(refusal(main().put_object, Bucket=made, Key='k', Body=b'2', IfMatch='"abc"')[0], 404)
    same(refusal(main().put_object, Bucket=made, Key='k', Body=b'2', IfNoneMatch='*'), (200, ''))
    same(refusal(main().delete_object, Bucket=made, Key='k', IfMatch='"abc"'), (412, 'PreconditionFailed'))


CASES = [states, reads, deletions, many, without_id, attributes_of_versions, copies, listings, conditions]
