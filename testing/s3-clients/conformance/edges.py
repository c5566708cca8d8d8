"""Edge cases of the API reference: rarely sent requests, and visibility between two users."""
import base64
import concurrent.futures
import email.utils
import hashlib
import hmac
import json

from access import form, rule, signed_form, statement
from encryption import CUSTOMER, KEY, headers
from world import ENDPOINT, MAIN, OTHER_ID, bucket, bucket_with, main, anonymous, other, refusal, same, send

MIB = 1 << 20


def unknown_expectations():
    made = bucket()
    for path, body in (('/%s/k' % made, b'x'), ('/%s-more' % made, b'')):
        same((path, send('PUT', path, late={'Expect': '200'}, body=body).status), (path, 200))
    same(main().get_object(Bucket=made, Key='k')['Body'].read(), b'x')


def chunks_without_length():
    """Plain HTTP chunked encoding, with unknown length."""
    made = bucket()
    answer = send('PUT', '/%s/k' % made, {'X-Amz-Content-SHA256': 'UNSIGNED-PAYLOAD'}, b'3\r\nabc\r\n0\r\n\r\n',
                  late={'Transfer-Encoding': 'chunked', 'Content-Length': None}, length=False)
    same((answer.status, main().get_object(Bucket=made, Key='k')['Body'].read()), (200, b'abc'))


def checksums_of_forms():
    """They need no condition in the policy, as they only verify what arrives."""
    made = bucket()
    right = base64.b64encode(hashlib.sha256(b'bar').digest()).decode()
    for fields, expected in (
            ({'x-amz-checksum-sha256': right}, (204, '')), ({'x-amz-checksum-sha256': 'nonsense'}, (400, 'InvalidRequest')),
            ({'x-amz-checksum-sha256': right, 'x-amz-checksum-crc32': 'AAAAAA=='}, (400, 'InvalidRequest')),
            ({'x-amz-checksum-sha256': right, 'x-amz-checksum-algorithm': 'SHA1'}, (400, 'InvalidRequest')),
            ({'x-amz-checksum-algorithm': 'SHA1'}, (204, ''))):
        answer = form(made, signed_form(made, **fields))
        same((fields, (answer.status, answer.code)), (fields, expected))
    same('ChecksumSHA1' in main().head_object(Bucket=made, Key='foo.txt', ChecksumMode='ENABLED'), True)


def checksums_that_are_none():
    made = bucket()
    begun = main().create_multipart_upload(Bucket=made, Key='k', ChecksumAlgorithm='SHA256')['UploadId']
    finish = {'Bucket': made, 'Key': 'k', 'UploadId': begun}
    part = main().upload_part(PartNumber=1, Body=b'x', ChecksumAlgorithm='SHA256', **finish)
    sent = {'PartNumber': 1, 'ETag': part['ETag'], 'ChecksumSHA256': part['ChecksumSHA256']}
    complete = main().complete_multipart_upload
    same(refusal(complete, ChecksumSHA256='bad', MultipartUpload={'Parts': [sent]}, **finish), (400, 'InvalidRequest'))
    same(refusal(complete, MultipartUpload={'Parts': [{**sent, 'ChecksumSHA256': 'bad'}]}, **finish), (400, 'InvalidPart'))
    whole = base64.b64encode(hashlib.sha256(base64.b64decode(part['ChecksumSHA256'])).digest()).decode() + '-1'
    same(complete(ChecksumSHA256=whole, MultipartUpload={'Parts': [sent]}, **finish)['ChecksumSHA256'], whole)


def attributes_of_encrypted_objects():
    made = bucket()
    main().put_object(Bucket=made, Key='k', Body=b'x', **CUSTOMER)
    wanted = {'Bucket': made, 'Key': 'k', 'ObjectAttributes': ['ObjectSize']}
    # Here boto3 does not encode the key as it does in other calls.
    key = {'SSECustomerAlgorithm': 'AES256', 'SSECustomerKey': base64.b64encode(KEY).decode(),
           'SSECustomerKeyMD5': base64.b64encode(hashlib.md5(KEY).digest()).decode()}
    same(refusal(main().get_object_attributes, **wanted)[0], 400)
    same(main().get_object_attributes(**wanted, **key)['ObjectSize'], 1)
    same(send('GET', '/%s/k' % made, {'x-amz-server-side-encryption': 'AES256'}).status, 400)


def policies_about_encryption():
    made = bucket()
    rule(made, statement(made, 'Deny', 's3:PutObject', Condition={
        'Null': {'s3:x-amz-server-side-encryption-customer-algorithm': 'true'}}))
    same((refusal(main().put_object, Bucket=made, Key='k', Body=b'x')[0], refusal(main().put_object, Bucket=made, Key='k', Body=b'x', **CUSTOMER)[0]),
         (403, 200))
    rule(made, statement(made, 'Deny', 's3:PutObject', Condition={
        'StringNotEquals': {'s3:x-amz-server-side-encryption-customer-algorithm': 'AES256'}}))
    same((refusal(main().put_object, Bucket=made, Key='k', Body=b'x')[0], send('PUT', '/%s/k' % made, headers(), b'x').status), (403, 200))


def dates_of_old_signatures():
    made = bucket_with('k')
    for date, code in (('Bad Date', 'AccessDenied'), ('', 'AccessDenied'), ('Tue, 07 Jul 1950 21:53:04 GMT', 'AccessDenied'),
                       ('Tue, 07 Jul 2010 21:53:04 GMT', 'RequestTimeTooSkewed'), ('Tue, 07 Jul 9999 21:53:04 GMT', 'RequestTimeTooSkewed'),
                       (email.utils.formatdate(usegmt=True), '')):
        text = 'GET\n\n\n\nx-amz-date:%s\n/%s/k' % (date, made)
        signature = base64.b64encode(hmac.new(MAIN.secret_key.encode(), text.encode(), hashlib.sha1).digest()).decode()
        sent = {'Host': ENDPOINT.split('//')[1], 'x-amz-date': date, 'Authorization': 'AWS %s:%s' % (MAIN.access_key, signature)}
        same((date, send('GET', '/%s/k' % made, sent, credentials=None).code), (date, code))


def uploads_of_two_users():
    made = bucket(ACL='public-read-write')
    ids = {client.list_buckets()['Owner']['ID']: client.create_multipart_upload(Bucket=made, Key='k')['UploadId'] for client in (main(), other())}
    for client in (main(), other()):
        found = client.list_multipart_uploads(Bucket=made)['Uploads']
        same({each['Initiator']['ID']: each['UploadId'] for each in found}, ids)
        same({each['Owner']['ID'] for each in found}, set(ids))
    same(OTHER_ID in ids, True)


def many_keys_behind_one_prefix():
    made = bucket()
    keys = ['0/'] + ['0/%d' % number for number in range(1000, 1999)] + ['1999', '1999#', '1999+', '2000']
    with concurrent.futures.ThreadPoolExecutor(8) as threads:
        list(threads.map(lambda key: main().put_object(Bucket=made, Key=key, Body=b''), keys))
    for call in (main().list_objects, main().list_objects_v2):
        page = call(Bucket=made, Delimiter='/')
        same(([each['Key'] for each in page['Contents']], page['CommonPrefixes'], page['IsTruncated']), (keys[-4:], [{'Prefix': '0/'}], False))
    page = main().list_objects_v2(Bucket=made)
    same((page['KeyCount'], page['IsTruncated'], page['Contents'][0]['Key']), (1000, True, '0/'))


def versions_of_odd_keys():
    made = bucket()
    main().put_bucket_versioning(Bucket=made, VersioningConfiguration={'Status': 'Enabled'})
    for key in ('_', ':', ' ', '_obj', 'foo?bar', 'foo?versionId=1', '%', '.versions-not'):
        ids = [main().put_object(Bucket=made, Key=key, Body=body)['VersionId'] for body in (b'1', b'2')]
        same((key, main().get_object(Bucket=made, Key=key, VersionId=ids[0])['Body'].read()), (key, b'1'))
        source = {'Bucket': made, 'Key': key, 'VersionId': ids[0]}
        same((key, refusal(main().copy_object, Bucket=made, Key='copy', CopySource=source)), (key, (200, '')))
        same((key, main().get_object(Bucket=made, Key='copy')['Body'].read()), (key, b'1'))
        for each in ids:
            main().delete_object(Bucket=made, Key=key, VersionId=each)
        same((key, 'Versions' in main().list_object_versions(Bucket=made, Prefix=key)), (key, False))


def versions_written_and_deleted_at_once():
    made = bucket()
    main().put_bucket_versioning(Bucket=made, VersioningConfiguration={'Status': 'Enabled'})
    for _ in range(3):
        with concurrent.futures.ThreadPoolExecutor(8) as threads:
            written = list(threads.map(lambda body: main().put_object(Bucket=made, Key='k', Body=body)['VersionId'], [b'x'] * 10))
            same(len({each['VersionId'] for each in main().list_object_versions(Bucket=made)['Versions']} & set(written)), 10)
            list(threads.map(lambda each: main().delete_object(Bucket=made, Key='k', VersionId=each), written))
        same('Versions' in main().list_object_versions(Bucket=made), False)


def unknown_ranges():
    made = bucket()
    main().put_object(Bucket=made, Key='k', Body=b'0123456789')
    for wanted in ('invalid', 'bytes=invalid-range', 'bytes=7-3', 'lines=1-2'):
        got = main().get_object(Bucket=made, Key='k', Range=wanted)
        same((wanted, got['ResponseMetadata']['HTTPStatusCode'], got['Body'].read()), (wanted, 200, b'0123456789'))
    got = main().get_object(Bucket=made, Key='k', PartNumber=1)
    same((got['ResponseMetadata']['HTTPStatusCode'], got['ContentRange'], 'PartsCount' in got), (206, 'bytes 0-9/10', False))


def statuses_of_policies():
    made = bucket(ACL='authenticated-read')
    same(main().get_bucket_policy_status(Bucket=made)['PolicyStatus']['IsPublic'], True)
    main().put_bucket_acl(Bucket=made, ACL='private')
    rule(made, statement(made, action='s3:ListBucket', Condition={'IpAddress': {'aws:SourceIp': '10.0.0.0/32'}}))
    same(main().get_bucket_policy_status(Bucket=made)['PolicyStatus']['IsPublic'], False)
    every = {'Version': '2012-10-17', 'Statement': [
        {'Effect': 'Allow', 'Principal': {'AWS': '*'}, 'Action': 's3:ListBucket', 'Resource': ['arn:aws:s3:::*', 'arn:aws:s3:::*/*']}]}
    same(refusal(main().put_bucket_policy, Bucket=made, Policy=json.dumps(every)), (204, ''))
    same(refusal(anonymous().list_objects, Bucket=made), (200, ''))


CASES = [unknown_expectations, chunks_without_length, checksums_of_forms, checksums_that_are_none, attributes_of_encrypted_objects,
         policies_about_encryption, dates_of_old_signatures, uploads_of_two_users, many_keys_behind_one_prefix, versions_of_odd_keys,
         versions_written_and_deleted_at_once, unknown_ranges, statuses_of_policies]
