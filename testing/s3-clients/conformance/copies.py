"""Object copy and multipart uploads."""
import hashlib

from world import bucket, bucket_with, main, other, refusal, same, send

MIB = 1 << 20


def read(made, key):
    return main().get_object(Bucket=made, Key=key)['Body'].read()


def copy():
    made, target = bucket(), bucket()
    main().put_object(Bucket=made, Key='a b+ä', Body=b'x', ContentType='text/x-odd', Metadata={'m': '1'}, Tagging='t=1',
                      CacheControl='no-cache', StorageClass='STANDARD_IA')
    for source in ({'Bucket': made, 'Key': 'a b+ä'}, '%s/a b+ä' % made):
        done = main().copy_object(Bucket=target, Key='k', CopySource=source)['CopyObjectResult']
        assert done['ETag'] and done['LastModified']
        head = main().head_object(Bucket=target, Key='k')
        same((head['ContentType'], head['Metadata'], head['CacheControl'], 'StorageClass' in head, read(target, 'k')),
             ('text/x-odd', {'m': '1'}, 'no-cache', False, b'x'))
        same(main().get_object_tagging(Bucket=target, Key='k')['TagSet'], [{'Key': 't', 'Value': '1'}])
    main().copy_object(Bucket=target, Key='k', CopySource={'Bucket': made, 'Key': 'a b+ä'}, MetadataDirective='REPLACE',
                       Metadata={'n': '2'}, ContentType='text/plain', TaggingDirective='REPLACE', Tagging='u=2')
    head = main().head_object(Bucket=target, Key='k')
    same((head['ContentType'], head['Metadata'], 'CacheControl' in head), ('text/plain', {'n': '2'}, False))
    same(main().get_object_tagging(Bucket=target, Key='k')['TagSet'], [{'Key': 'u', 'Value': '2'}])


def copy_onto_itself():
    made = bucket_with('k')
    source = {'Bucket': made, 'Key': 'k'}
    same(refusal(main().copy_object, Bucket=made, Key='k', CopySource=source), (400, 'InvalidRequest'))
    main().copy_object(Bucket=made, Key='k', CopySource=source, MetadataDirective='REPLACE', Metadata={'m': '1'})
    same((main().head_object(Bucket=made, Key='k')['Metadata'], read(made, 'k')), ({'m': '1'}, b'k'))
    main().copy_object(Bucket=made, Key='k', CopySource=source, StorageClass='STANDARD_IA')
    same(main().head_object(Bucket=made, Key='k')['StorageClass'], 'STANDARD_IA')


def copies_that_are_refused():
    made = bucket_with('k')
    tag = main().head_object(Bucket=made, Key='k')['ETag']
    source = {'Bucket': made, 'Key': 'k'}
    same(refusal(main().copy_object, Bucket=made, Key='n', CopySource={'Bucket': made, 'Key': 'absent'}), (404, 'NoSuchKey'))
    same(refusal(main().copy_object, Bucket=made, Key='n', CopySource=source, CopySourceIfMatch='"ABC"'), (412, 'PreconditionFailed'))
    same(refusal(main().copy_object, Bucket=made, Key='n', CopySource=source, CopySourceIfNoneMatch=tag), (412, 'PreconditionFailed'))
    same(refusal(main().copy_object, Bucket=made, Key='n', CopySource=source, CopySourceIfMatch=tag), (200, ''))
    same(refusal(other().copy_object, Bucket=made, Key='m', CopySource=source), (403, 'AccessDenied'))
    same(send('PUT', '/%s/n' % made, {'x-amz-copy-source': 'nonsense'}).code, 'InvalidArgument')
    same(send('PUT', '/%s/n' % made, {'x-amz-copy-source': made + '/k', 'x-amz-metadata-directive': 'X'}).code, 'InvalidArgument')


def upload(made, key, *bodies, **arguments):
    begun = main().create_multipart_upload(Bucket=made, Key=key, **arguments)['UploadId']
    parts = [{'PartNumber': number, 'ETag': main().upload_part(
        Bucket=made, Key=key, UploadId=begun, PartNumber=number, Body=body)['ETag']} for number, body in enumerate(bodies, 1)]
    return begun, parts


def finish(made, key, begun, parts, **arguments):
    return main().complete_multipart_upload(Bucket=made, Key=key, UploadId=begun, MultipartUpload={'Parts': parts}, **arguments)


def parts():
    made = bucket()
    bodies = [b'a' * (5 * MIB), b'b' * (5 * MIB), b'c' * 10]
    begun, sent = upload(made, 'k', *bodies, ContentType='text/x-odd', Metadata={'m': '1'}, Tagging='t=1')
    done = finish(made, 'k', begun, sent)
    tag = hashlib.md5(b''.join(hashlib.md5(body).digest() for body in bodies)).hexdigest()
    same((done['ETag'], done['Bucket'], done['Key']), ('"%s-3"' % tag, made, 'k'))
    assert done['Location'].endswith('/%s/k' % made)
    got = main().get_object(Bucket=made, Key='k')
    same((got['Body'].read() == b''.join(bodies), got['ContentType'], got['Metadata'], got['TagCount']),
         (True, 'text/x-odd', {'m': '1'}, 1))
    same(finish(made, 'k', begun, sent)['ETag'], done['ETag'])
    for number, body in enumerate(bodies, 1):
        part = main().get_object(Bucket=made, Key='k', PartNumber=number)
        same((part['Body'].read() == body, part['PartsCount'], part['ETag']), (True, 3, done['ETag']))
        same(main().head_object(Bucket=made, Key='k', PartNumber=number)['ContentLength'], len(body))
    same(refusal(main().get_object, Bucket=made, Key='k', PartNumber=4)[0] in (400, 416), True)
    found = main().get_object_attributes(Bucket=made, Key='k', ObjectAttributes=['ObjectParts', 'ETag', 'ObjectSize'])
    same((found['ObjectParts']['TotalPartsCount'], found['ObjectSize']), (3, 10 * MIB + 10))


def listed_parts():
    made = bucket()
    begun, sent = upload(made, 'k', b'1', b'22', b'333')
    page = main().list_parts(Bucket=made, Key='k', UploadId=begun)
    same([(each['PartNumber'], each['Size'], each['ETag']) for each in page['Parts']],
         [(number, number, sent[number - 1]['ETag']) for number in (1, 2, 3)])
    page = main().list_parts(Bucket=made, Key='k', UploadId=begun, MaxParts=1)
    same((page['IsTruncated'], page['NextPartNumberMarker'], page['MaxParts']), (True, 1, 1))
    page = main().list_parts(Bucket=made, Key='k', UploadId=begun, PartNumberMarker=1)
    same([each['PartNumber'] for each in page['Parts']], [2, 3])
    main().upload_part(Bucket=made, Key='k', UploadId=begun, PartNumber=1, Body=b'new')
    same([each['Size'] for each in main().list_parts(Bucket=made, Key='k', UploadId=begun)['Parts']], [3, 2, 3])
    same(refusal(main().abort_multipart_upload, Bucket=made, Key='k', UploadId=begun), (204, ''))
    for call in (main().abort_multipart_upload, main().list_parts):
        same(refusal(call, Bucket=made, Key='k', UploadId=begun), (404, 'NoSuchUpload'))
    assert 'Uploads' not in main().list_multipart_uploads(Bucket=made)


def wrong_completions():
    made = bucket()
    begun, sent = upload(made, 'k', b'a' * 10, b'b' * 10)
    first, second = sent
    for wanted, code in (
            ([second, first], 'InvalidPartOrder'), ([first, second], 'EntityTooSmall'), ([{'PartNumber': 9, 'ETag': first['ETag']}], 'InvalidPart'),
            ([{'PartNumber': 1, 'ETag': '"ffffffffffffffffffffffffffffffff"'}], 'InvalidPart'), ([], 'MalformedXML')):
        same(refusal(finish, made=made, key='k', begun=begun, parts=wanted), (400, code))
    same(refusal(main().complete_multipart_upload, Bucket=made, Key='k', UploadId=begun)[1], 'MalformedXML')
    same(refusal(main().get_object, Bucket=made, Key='k'), (404, 'NoSuchKey'))
    same(refusal(main().complete_multipart_upload, Bucket=made, Key='k', UploadId='nonsense', MultipartUpload={'Parts': [first]}),
         (404, 'NoSuchUpload'))
    for number in (0, 10001, -1):
        same(refusal(main().upload_part, Bucket=made, Key='k', UploadId=begun, PartNumber=number, Body=b'x'), (400, 'InvalidArgument'))
    same(refusal(main().upload_part, Bucket=made, Key='other', UploadId=begun, PartNumber=1, Body=b'x'), (404, 'NoSuchUpload'))
    same(refusal(finish, made=made, key='k', begun=begun, parts=[first]), (200, ''))
    same(read(made, 'k'), b'a' * 10)


def conditional_completion():
    made = bucket_with('k')
    begun, sent = upload(made, 'k', b'new')
    same(refusal(finish, made=made, key='k', begun=begun, parts=sent, IfNoneMatch='*'), (412, 'PreconditionFailed'))
    same(read(made, 'k'), b'k')
    tag = main().head_object(Bucket=made, Key='k')['ETag']
    same(refusal(finish, made=made, key='k', begun=begun, parts=sent, IfMatch=tag), (200, ''))


def copied_parts():
    made = bucket()
    main().put_object(Bucket=made, Key='source', Body=b'0123456789')
    begun = main().create_multipart_upload(Bucket=made, Key='k')['UploadId']
    arguments = {'Bucket': made, 'Key': 'k', 'UploadId': begun, 'PartNumber': 1, 'CopySource': {'Bucket': made, 'Key': 'source'}}
    part = main().upload_part_copy(CopySourceRange='bytes=2-4', **arguments)['CopyPartResult']
    same(part['ETag'], '"%s"' % hashlib.md5(b'234').hexdigest())
    for wrong in ('0-2', 'bytes=0', 'bytes=hello-world', 'bytes=0-bar', 'bytes=hello-', 'bytes=0-2,3-5'):
        same((wrong, refusal(main().upload_part_copy, CopySourceRange=wrong, **arguments)), (wrong, (400, 'InvalidArgument')))
    same(refusal(main().upload_part_copy, CopySourceRange='bytes=0-21', **arguments)[0] in (400, 416), True)
    finish(made, 'k', begun, [{'PartNumber': 1, 'ETag': part['ETag']}])
    same(read(made, 'k'), b'234')


CASES = [copy, copy_onto_itself, copies_that_are_refused, parts, listed_parts, wrong_completions, conditional_completion, copied_parts]
