"""Less common cases: unusual requests, forms with every field, upload checksums, restores, conditional deletes."""
import base64
import datetime
import hashlib
import json
import zlib

from access import fetch, form, signed_form
from world import ENDPOINT, MAIN, bucket, bucket_with, main, anonymous, other, refusal, same, send, signed_by

MIB = 1 << 20


def more_forms():
    made = bucket()
    base = [{'bucket': made}, ['starts-with', '$key', 'foo'], {'acl': 'private'}, ['starts-with', '$Content-Type', 'text/plain']]
    answer = form(made, signed_form(made, conditions=base + [['eq', '$success_action_redirect', ENDPOINT + '/healthz']],
                                    success_action_redirect=ENDPOINT + '/healthz'))
    same((answer.status, answer.headers['Location'].startswith(ENDPOINT + '/healthz?bucket=%s&key=foo.txt&etag=%%22' % made)), (303, True))
    answer = form(made, signed_form(made, conditions=base + [['starts-with', '$success_action_status', '']], success_action_status='404'))
    same((answer.status, answer.body), (204, b''))
    same(form(made, signed_form(made, conditions=base + [['starts-with', '$x-amz-meta-foo', 'bar']], **{'x-amz-meta-foo': 'barclamp'})).status, 204)
    same(main().head_object(Bucket=made, Key='foo.txt')['Metadata'], {'foo': 'barclamp'})
    same(form(made, signed_form(made, conditions=base + [['eq', '$x-amz-meta-foo', '']], **{'x-amz-meta-foo': 'barclamp'})).status, 403)
    same(form(made, signed_form(made, conditions=base + [['starts-with', '$x-amz-meta-foo', 'bar']])).status, 403)
    same(form(made, signed_form(made, conditions=base, **{'x-ignore-foo': 'bar'})).status, 204)
    same(form(made, signed_form(made, conditions=[{'bUcKeT': made}, ['StArTs-WiTh', '$KeY', 'foo'], {'AcL': 'private'}, [
        'StArTs-WiTh', '$CoNtEnT-TyPe', 'text/plain']])).status, 204)
    same(form(made, signed_form(made, conditions=base[1:] + [{'bucket': 'another'}])).status, 403)
    same(form(made, signed_form(made, conditions=[{}])).status, 400)
    same(form(made, signed_form(made, key='foo\\$bar.txt')).status, 204)
    tags = '<Tagging><TagSet><Tag><Key>a</Key><Value>b</Value></Tag></TagSet></Tagging>'
    same(form(made, signed_form(made, conditions=base + [['starts-with', '$tagging', '']], tagging=tags)).status, 204)
    same(main().get_object_tagging(Bucket=made, Key='foo.txt')['TagSet'], [{'Key': 'a', 'Value': 'b'}])
    def policy(document):
        text = base64.b64encode(json.dumps(document).encode()).decode()
        import hmac
        signature = base64.b64encode(hmac.new(MAIN.secret_key.encode(), text.encode(), hashlib.sha1).digest()).decode()
        return form(made, signed_form(made, policy=text, signature=signature)).status
    until = (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=1)).strftime('%Y-%m-%dT%H:%M:%SZ')
    same([policy({'expiration': until, 'conditions': base}), policy({'EXPIRATION': until, 'conditions': base}),
          policy({'expiration': until, 'CONDITIONS': base}), policy({'conditions': base}), policy({'expiration': until}),
          policy({'expiration': 'tomorrow', 'conditions': base})], [204, 400, 400, 400, 400, 400])


def forms_of_version_4():
    made = bucket()
    post = signed_by('s3v4').generate_presigned_post(made, 'k-${filename}', Fields={'x-amz-meta-a': 'b', 'acl': 'public-read'}, Conditions=[
        {'x-amz-meta-a': 'b'}, {'acl': 'public-read'}, ['content-length-range', 1, 10]])
    same(form(made, list(post['fields'].items())).status, 204)
    same(fetch(ENDPOINT + '/%s/k-a.txt' % made), (200, b'bar'))
    wrong = [(name, 'f' * 64 if name == 'x-amz-signature' else value) for name, value in post['fields'].items()]
    same(form(made, wrong).code, 'SignatureDoesNotMatch')


def checksums_of_uploads():
    made = bucket()
    bodies = [b'a' * 5 * MIB, b'b' * 5 * MIB, b'c' * 100]
    for algorithm, kind in (('SHA256', 'COMPOSITE'), ('CRC32', 'FULL_OBJECT'), ('CRC32C', 'COMPOSITE'), ('CRC64NVME', 'FULL_OBJECT'), ('SHA1', 'COMPOSITE')):
        begun = main().create_multipart_upload(Bucket=made, Key='k', ChecksumAlgorithm=algorithm, ChecksumType=kind)
        same((begun['ChecksumAlgorithm'], begun['ChecksumType']), (algorithm, kind))
        name = 'Checksum' + algorithm
        parts = []
        for number, body in enumerate(bodies, 1):
            part = main().upload_part(Bucket=made, Key='k', UploadId=begun['UploadId'], PartNumber=number, Body=body, ChecksumAlgorithm=algorithm)
            parts.append({'PartNumber': number, 'ETag': part['ETag'], name: part[name]})
        listed = main().list_parts(Bucket=made, Key='k', UploadId=begun['UploadId'])
        same(([each[name] for each in listed['Parts']], listed['ChecksumAlgorithm'], listed['ChecksumType']),
             ([each[name] for each in parts], algorithm, kind))
        wrong = [parts[0], {**parts[1], name: parts[0][name]}, parts[2]]
        finish = {'Bucket': made, 'Key': 'k', 'UploadId': begun['UploadId']}
        same(refusal(main().complete_multipart_upload, MultipartUpload={'Parts': wrong}, **finish)[0], 400)
        done = main().complete_multipart_upload(MultipartUpload={'Parts': parts}, **finish)
        if algorithm == 'CRC32':
            same(done[name], base64.b64encode(zlib.crc32(b''.join(bodies)).to_bytes(4, 'big')).decode())
        if algorithm == 'SHA256':
            digest = hashlib.sha256(b''.join(hashlib.sha256(body).digest() for body in bodies)).digest()
            same(done[name], base64.b64encode(digest).decode() + '-3')
        head = main().head_object(Bucket=made, Key='k', ChecksumMode='ENABLED')
        same((head[name], head['ChecksumType']), (done[name], kind))
        found = main().get_object_attributes(Bucket=made, Key='k', ObjectAttributes=['Checksum', 'ObjectParts'])
        same((found['Checksum'][name], len(found['ObjectParts'].get('Parts', [])), found['ObjectParts']['TotalPartsCount']),
             (done[name], 3, 3))
    for algorithm, kind in (('SHA256', 'FULL_OBJECT'), ('CRC64NVME', 'COMPOSITE')):
        same(refusal(main().create_multipart_upload, Bucket=made, Key='k', ChecksumAlgorithm=algorithm, ChecksumType=kind), (400, 'InvalidRequest'))


def deletions_under_conditions():
    made = bucket_with('k')
    delete = main().delete_object
    head = main().head_object(Bucket=made, Key='k')
    old = datetime.datetime(2015, 10, 21, tzinfo=datetime.timezone.utc)
    for wrong in ({'IfMatch': '"bad"'}, {'IfMatchSize': 99}, {'IfMatchLastModifiedTime': old}):
        same((wrong, refusal(delete, Bucket=made, Key='k', **wrong)), (wrong, (412, 'PreconditionFailed')))
        same((wrong, refusal(delete, Bucket=made, Key='absent', **wrong)), (wrong, (404, 'NoSuchKey')))
    same(refusal(delete, Bucket=made, Key='k', IfMatch=head['ETag'], IfMatchSize=1, IfMatchLastModifiedTime=head['LastModified'])[0], 204)
    main().put_object(Bucket=made, Key='k', Body=b'k')
    head = main().head_object(Bucket=made, Key='k')
    for one in ({'ETag': '"bad"'}, {'Size': 99}, {'LastModifiedTime': old}):
        found = main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'k', **one}]})
        same((one, found.get('Errors', [{}])[0].get('Code')), (one, 'PreconditionFailed'))
    found = main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'k', 'LastModifiedTime': head['LastModified']}]})
    same('Errors' in found, False)


def restores():
    made = bucket()
    main().put_object(Bucket=made, Key='cold', Body=b'x', StorageClass='GLACIER')
    main().put_object(Bucket=made, Key='warm', Body=b'x')
    same(refusal(main().restore_object, Bucket=made, Key='cold', RestoreRequest={'Days': 1})[0] in (200, 202), True)
    same('ongoing-request="false"' in main().head_object(Bucket=made, Key='cold').get('Restore', ''), True)
    same(refusal(main().restore_object, Bucket=made, Key='warm', RestoreRequest={'Days': 1}), (403, 'InvalidObjectState'))
    same(refusal(main().restore_object, Bucket=made, Key='absent', RestoreRequest={'Days': 1}), (404, 'NoSuchKey'))


def presigned_edges():
    made = bucket_with('k')
    main().put_bucket_acl(Bucket=made, ACL='public-read')
    client = signed_by('s3v4')
    for seconds, status in ((604800, 200), (1000, 200)):
        same((seconds, fetch(client.generate_presigned_url('get_object', {'Bucket': made, 'Key': 'k'}, ExpiresIn=seconds))[0]), (seconds, status))
    url = client.generate_presigned_url('put_object', {'Bucket': made, 'Key': 'a', 'ACL': 'public-read'}, ExpiresIn=100)
    same((fetch(url, 'PUT', b'x', {'Content-Type': '', 'x-amz-acl': 'public-read'})[0], fetch(ENDPOINT + '/%s/a' % made)[0]), (200, 200))
    same(fetch(url, 'PUT', b'x', {'Content-Type': ''})[0], 403)
    url = client.generate_presigned_url('head_object', {'Bucket': made, 'Key': 'k'}, ExpiresIn=100)
    same(fetch(url, 'HEAD')[0], 200)
    url = client.generate_presigned_url('get_object', {'Bucket': made, 'Key': 'a b+c/é'}, ExpiresIn=100)
    main().put_object(Bucket=made, Key='a b+c/é', Body=b'odd')
    same(fetch(url), (200, b'odd'))


def empty_and_long_values():
    made = bucket_with('k')
    main().put_object(Bucket=made, Key='m', Body=b'x', Metadata={'meta1': ''})
    same(main().get_object(Bucket=made, Key='m')['Metadata'], {'meta1': ''})
    same(refusal(main().get_object, Bucket=made, Key='k', Range='bytes=40-50'), (416, 'InvalidRange'))
    main().put_object(Bucket=made, Key='empty', Body=b'')
    same(refusal(main().get_object, Bucket=made, Key='empty', Range='bytes=40-50'), (416, 'InvalidRange'))
    same(refusal(main().get_object, Bucket=made, Key='empty', PartNumber=1)[0], 200)
    same(refusal(main().get_object, Bucket=made, Key='k', PartNumber=2)[0] in (400, 416), True)
    same(main().get_object(Bucket=made, Key='k', PartNumber=1)['Body'].read(), b'k')
    same(refusal(main().put_object_acl, Bucket=made, Key='absent', ACL='private'), (404, 'NoSuchKey'))
    same(refusal(main().get_object_acl, Bucket=made, Key='absent'), (404, 'NoSuchKey'))
    same(refusal(anonymous().list_buckets)[0], 403)
    same(refusal(other().list_buckets)[0], 200)
    same(send('GET', '/?max-buckets=0').status in (200, 400), True)


def uploads_are_listed_for_owners():
    made = bucket()
    begun = main().create_multipart_upload(Bucket=made, Key='k')['UploadId']
    found = main().list_multipart_uploads(Bucket=made, MaxUploads=1)
    same((found['MaxUploads'], found['IsTruncated'], found['Uploads'][0]['UploadId'], found['Uploads'][0]['StorageClass']),
         (1, False, begun, 'STANDARD'))
    page = main().list_parts(Bucket=made, Key='k', UploadId=begun)
    same((page['IsTruncated'], page['MaxParts'], page['Owner']['ID'], page['StorageClass'], 'Parts' in page),
         (False, 1000, main().list_buckets()['Owner']['ID'], 'STANDARD', False))
    same(refusal(main().upload_part, Bucket=made, Key='k', UploadId='wrong', PartNumber=1, Body=b'x'), (404, 'NoSuchUpload'))


CASES = [more_forms, forms_of_version_4, checksums_of_uploads, deletions_under_conditions, restores, presigned_edges,
         empty_and_long_values, uploads_are_listed_for_owners]
