"""Checksums of whole objects and of parts, tags, CORS and lifecycle rules."""
import base64
import datetime
import hashlib
import zlib

from world import bucket, bucket_with, main, refusal, same, send

ALGORITHMS = {'CRC32': 'NhCmhg==', 'CRC32C': 'mnG7TA==', 'CRC64NVME': 'M3eFcAZSQlc=', 'SHA1': 'qvTGHdzF6KLavt4PO0gs2a6pQ00=',
              'SHA256': 'LPJNul+wow4m6DsqxbninhsWHlwfp0JecwQzYpOLmCQ='}


def algorithms():
    made = bucket()
    for name, value in ALGORITHMS.items():
        element, header = 'Checksum' + name, 'x-amz-checksum-' + name.lower()
        answer = send('PUT', '/%s/k' % made, {header: value}, b'hello')
        same((name, answer.status, answer.headers[header]), (name, 200, value))
        got = main().get_object(Bucket=made, Key='k', ChecksumMode='ENABLED')
        same((got[element], got['ChecksumType'], got['Body'].read()), (value, 'FULL_OBJECT', b'hello'))
        same((send('PUT', '/%s/k' % made, {header: value}, b'other').code), 'BadDigest')
        same((send('PUT', '/%s/k' % made, {header: 'nonsense'}, b'hello').code), 'InvalidRequest')
        same(main().head_object(Bucket=made, Key='k', ChecksumMode='ENABLED')[element], value)
        assert element not in main().get_object(Bucket=made, Key='k', Range='bytes=0-1', ChecksumMode='ENABLED')
    copy = main().copy_object(Bucket=made, Key='c', CopySource=made + '/k', ChecksumAlgorithm='CRC32')['CopyObjectResult']
    same(copy['ChecksumCRC32'], ALGORITHMS['CRC32'])


def parts():
    made = bucket()
    for name, kind in (('SHA256', 'COMPOSITE'), ('CRC32', 'COMPOSITE'), ('CRC32', 'FULL_OBJECT'), ('CRC64NVME', 'FULL_OBJECT')):
        begun = main().create_multipart_upload(Bucket=made, Key='k', ChecksumAlgorithm=name, ChecksumType=kind)
        same((begun['ChecksumAlgorithm'], begun['ChecksumType']), (name, kind))
        sent = []
        for number, body in enumerate((b'a' * (5 << 20), b'b'), 1):
            part = main().upload_part(
                Bucket=made, Key='k', UploadId=begun['UploadId'], PartNumber=number, Body=body, ChecksumAlgorithm=name)
            sent.append({'PartNumber': number, 'ETag': part['ETag'], 'Checksum' + name: part['Checksum' + name]})
        listed = main().list_parts(Bucket=made, Key='k', UploadId=begun['UploadId'])
        same((listed['ChecksumAlgorithm'], listed['ChecksumType'], listed['Parts'][0]['Checksum' + name]),
             (name, kind, sent[0]['Checksum' + name]))
        done = main().complete_multipart_upload(Bucket=made, Key='k', UploadId=begun['UploadId'], MultipartUpload={'Parts': sent})
        value = done['Checksum' + name]
        same((done['ChecksumType'], value.endswith('-2')), (kind, kind == 'COMPOSITE'))
        if name == 'SHA256':
            whole = hashlib.sha256(b''.join(base64.b64decode(each['ChecksumSHA256']) for each in sent)).digest()
            same(value, base64.b64encode(whole).decode() + '-2')
        if (name, kind) == ('CRC32', 'FULL_OBJECT'):
            same(value, base64.b64encode(zlib.crc32(b'a' * (5 << 20) + b'b').to_bytes(4, 'big')).decode())
        same(main().head_object(Bucket=made, Key='k', ChecksumMode='ENABLED')['Checksum' + name], value)
        found = main().get_object_attributes(Bucket=made, Key='k', ObjectAttributes=['Checksum', 'ObjectParts'])
        same((found['Checksum']['Checksum' + name], found['Checksum']['ChecksumType']), (value, kind))
        same([each['Size'] for each in found['ObjectParts']['Parts']], [5 << 20, 1])
    for name, kind in (('SHA256', 'FULL_OBJECT'), ('CRC64NVME', 'COMPOSITE')):
        same(refusal(main().create_multipart_upload, Bucket=made, Key='k', ChecksumAlgorithm=name, ChecksumType=kind),
             (400, 'InvalidRequest'))


def tags(count, key='k%d', value='v'):
    return {'TagSet': [{'Key': key % number, 'Value': value} for number in range(count)]}


def tags_of_objects():
    made = bucket_with('k')
    same(main().get_object_tagging(Bucket=made, Key='k')['TagSet'], [])
    for wanted in (tags(10), tags(2, 'x' * 126 + '%02d', 'v' * 256), tags(1, 'ü ä%d', '+-=._:/@')):
        main().put_object_tagging(Bucket=made, Key='k', Tagging=wanted)
        same(main().get_object_tagging(Bucket=made, Key='k')['TagSet'], wanted['TagSet'])
    for wrong in (tags(11), tags(1, 'x' * 128 + '%d'), tags(1, 'k%d', 'v' * 257),
                  {'TagSet': [{'Key': 'a', 'Value': '1'}, {'Key': 'a', 'Value': '2'}]}):
        same(refusal(main().put_object_tagging, Bucket=made, Key='k', Tagging=wrong), (400, 'InvalidTag'))
    same(refusal(main().delete_object_tagging, Bucket=made, Key='k'), (204, ''))
    main().put_object(Bucket=made, Key='k', Body=b'x', Tagging='foo=bar&bar&a%20b=c%2Bd')
    same(main().get_object_tagging(Bucket=made, Key='k')['TagSet'],
         [{'Key': 'a b', 'Value': 'c+d'}, {'Key': 'bar', 'Value': ''}, {'Key': 'foo', 'Value': 'bar'}])
    same(main().get_object(Bucket=made, Key='k')['TagCount'], 3)
    same(refusal(main().put_object, Bucket=made, Key='k', Tagging='&'.join('k%d=v' % number for number in range(11))), (400, 'InvalidTag'))
    same(refusal(main().get_object_tagging, Bucket=made, Key='absent'), (404, 'NoSuchKey'))


def tags_of_buckets():
    made = bucket()
    main().put_bucket_tagging(Bucket=made, Tagging=tags(3))
    same(main().get_bucket_tagging(Bucket=made)['TagSet'], tags(3)['TagSet'])
    same(refusal(main().put_bucket_tagging, Bucket=made, Tagging=tags(50)), (204, ''))
    same(refusal(main().put_bucket_tagging, Bucket=made, Tagging=tags(51)), (400, 'InvalidTag'))
    main().delete_bucket_tagging(Bucket=made)
    same(refusal(main().get_bucket_tagging, Bucket=made), (404, 'NoSuchTagSet'))


def cors():
    made = bucket_with('k')
    rule = {'AllowedMethods': ['GET', 'PUT'], 'AllowedOrigins': ['*suffix', 'start*end', 'prefix*'], 'AllowedHeaders': ['x-amz-*'],
            'ExposeHeaders': ['ETag'], 'MaxAgeSeconds': 10, 'ID': 'one'}
    main().put_bucket_cors(Bucket=made, CORSConfiguration={'CORSRules': [rule]})
    same(main().get_bucket_cors(Bucket=made)['CORSRules'], [rule])
    for origin, allowed in (('foo.suffix', True), ('foo.bar', False), ('foo.suffix.get', False), ('startend', True), ('start1end', True),
                            ('start1end2', False), ('prefix', True), ('prefix.suffix', True), ('bla.prefix', False)):
        answer = send('GET', '/%s/k' % made, {'Origin': origin})
        same((origin, answer.headers.get('Access-Control-Allow-Origin')), (origin, origin if allowed else None))
        same(answer.status, 200)
        preflight = send('OPTIONS', '/%s/k' % made, {'Origin': origin, 'Access-Control-Request-Method': 'PUT'}, credentials=None)
        same((origin, preflight.status), (origin, 200 if allowed else 403))
    same(send('OPTIONS', '/%s/k' % made, credentials=None).status, 400)
    asked = {'Origin': 'prefix', 'Access-Control-Request-Method': 'GET'}
    same(send('OPTIONS', '/%s/k' % made, {**asked, 'Access-Control-Request-Headers': 'x-amz-date'}, credentials=None).status, 200)
    same(send('OPTIONS', '/%s/k' % made, {**asked, 'Access-Control-Request-Headers': 'x-other'}, credentials=None).status, 403)


def lifecycle():
    made = bucket()
    def put(*rules):
        return refusal(main().put_bucket_lifecycle_configuration, Bucket=made, LifecycleConfiguration={'Rules': list(rules)})
    rule = {'ID': 'r', 'Status': 'Enabled', 'Filter': {'Prefix': 'a/'}, 'Expiration': {'Days': 1}}
    same(put(rule), (200, ''))
    same(main().get_bucket_lifecycle_configuration(Bucket=made)['Rules'], [rule])
    same(put({**rule, 'Expiration': {'Days': 0}}), (400, 'InvalidArgument'))
    same(put({**rule, 'ID': 'x' * 256}), (400, 'InvalidArgument'))
    same(put(rule, {**rule, 'Filter': {'Prefix': 'b/'}}), (400, 'InvalidArgument'))
    same(put({**rule, 'Status': 'enabled'}), (400, 'MalformedXML'))
    same(put({key: value for key, value in rule.items() if key != 'ID'}), (200, ''))
    assert main().get_bucket_lifecycle_configuration(Bucket=made)['Rules'][0]['ID']
    main().delete_bucket_lifecycle(Bucket=made)
    same(refusal(main().get_bucket_lifecycle_configuration, Bucket=made), (404, 'NoSuchLifecycleConfiguration'))


def more_lifecycle():
    made = bucket_with('a/k', 'b')
    rules = [
        {'ID': 'old form', 'Status': 'Enabled', 'Prefix': 'a/', 'Expiration': {'Days': 2}},
        {'ID': 'date', 'Status': 'Disabled', 'Filter': {'Prefix': ''}, 'Expiration': {
            'Date': datetime.datetime(2031, 1, 1, tzinfo=datetime.timezone.utc)}},
        {'ID': 'versions', 'Status': 'Enabled', 'Filter': {'Tag': {'Key': 'a', 'Value': '1'}},
         'NoncurrentVersionExpiration': {'NoncurrentDays': 3, 'NewerNoncurrentVersions': 2}},
        {'ID': 'marker', 'Status': 'Enabled', 'Filter': {'Prefix': 'm'}, 'Expiration': {'ExpiredObjectDeleteMarker': True}},
        {'ID': 'sizes', 'Status': 'Enabled', 'Expiration': {'Days': 9}, 'Filter': {'And': {
            'Prefix': 's', 'Tags': [{'Key': 'a', 'Value': '1'}, {'Key': 'b', 'Value': '2'}], 'ObjectSizeGreaterThan': 5, 'ObjectSizeLessThan': 50}}},
        {'ID': 'uploads', 'Status': 'Enabled', 'Filter': {'Prefix': ''}, 'AbortIncompleteMultipartUpload': {'DaysAfterInitiation': 2}}]
    main().put_bucket_lifecycle_configuration(Bucket=made, LifecycleConfiguration={'Rules': rules})
    same(main().get_bucket_lifecycle_configuration(Bucket=made)['Rules'], rules)
    for found in (main().head_object(Bucket=made, Key='a/k'), main().get_object(Bucket=made, Key='a/k'),
                  main().put_object(Bucket=made, Key='a/k', Body=b'x')):
        same('rule-id="old%20form"' in found.get('Expiration', ''), True)
    same('Expiration' in main().head_object(Bucket=made, Key='b'), False)


CASES = [algorithms, parts, tags_of_objects, tags_of_buckets, cors, lifecycle, more_lifecycle]
