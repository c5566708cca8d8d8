"""Cases found later: checksums on completion, reads during writes, repeated small reads, unset configuration."""
import base64
import datetime
import hashlib
import hmac
import json

from access import fetch, form, signed_form
from world import ENDPOINT, MAIN, bucket, bucket_with, main, anonymous, refusal, same, send, signed_by

MIB = 1 << 20


def lists_of_settings_never_made():
    made = bucket()
    for kind, listed in (('analytics', 'AnalyticsConfigurationList'), ('inventory', 'InventoryConfigurationList'),
                         ('metrics', 'MetricsConfigurationList'), ('intelligent_tiering', 'IntelligentTieringConfigurationList')):
        found = getattr(main(), 'list_bucket_%s_configurations' % kind)(Bucket=made)
        same((kind, listed in found, found['IsTruncated']), (kind, False, False))
        same((kind, refusal(getattr(main(), 'get_bucket_%s_configuration' % kind), Bucket=made, Id='x')), (kind, (404, 'NoSuchConfiguration')))
    same('Status' in main().get_bucket_accelerate_configuration(Bucket=made), False)


def keys_that_are_no_text():
    made = bucket()
    answer = send('PUT', '/%s/%%AE%%8A' % made, body=b'x')
    same((answer.status, answer.code), (400, 'InvalidURI'))
    same(send('PUT', '/%s/%%EF%%BF%%BD' % made, body=b'x').status, 200)
    same(send('GET', '/%s/%%ef%%bf%%bd' % made).body, b'x')


def reads_during_changes():
    """A read in progress returns the whole object even if it is concurrently replaced or deleted."""
    made = bucket()
    for size in (MIB, 20 * MIB):
        for number, change in enumerate((lambda: main().put_object(Bucket=made, Key='k', Body=b'new'),
                                         lambda: main().delete_object(Bucket=made, Key='k'))):
            body = bytes([65 + number]) * size
            main().put_object(Bucket=made, Key='k', Body=body)
            reading = main().get_object(Bucket=made, Key='k')['Body']
            start = reading.read(1000)
            change()
            same((size, start + reading.read() == body), (size, True))


def checksums_of_completions():
    made = bucket()
    begun = main().create_multipart_upload(Bucket=made, Key='k', ChecksumAlgorithm='SHA256')['UploadId']
    finish = {'Bucket': made, 'Key': 'k', 'UploadId': begun}
    parts = []
    for number, body in enumerate((b'a' * 5 * MIB, b'b' * 5 * MIB, b'c'), 1):
        part = main().upload_part(PartNumber=number, Body=body, ChecksumAlgorithm='SHA256', **finish)
        parts.append({'PartNumber': number, 'ETag': part['ETag'], 'ChecksumSHA256': part['ChecksumSHA256']})
    without = parts[:2] + [{name: parts[2][name] for name in ('PartNumber', 'ETag')}]
    complete = main().complete_multipart_upload
    same(refusal(complete, MultipartUpload={'Parts': without}, **finish), (400, 'InvalidRequest'))
    same(refusal(complete, MultipartUpload={'Parts': parts}, ChecksumSHA256=parts[0]['ChecksumSHA256'], **finish), (400, 'BadDigest'))
    same(refusal(complete, MultipartUpload={'Parts': parts}, ChecksumType='FULL_OBJECT', **finish), (400, 'BadDigest'))
    same(refusal(complete, MultipartUpload={'Parts': parts}, **finish), (200, ''))
    wanted = {'Bucket': made, 'Key': 'k', 'ObjectAttributes': ['ObjectParts']}
    found = main().get_object_attributes(MaxParts=1, **wanted)['ObjectParts']
    same((found['MaxParts'], found['IsTruncated'], found['PartNumberMarker'], found['NextPartNumberMarker'], found['TotalPartsCount']),
         (1, True, 0, 1, 3))
    found = main().get_object_attributes(MaxParts=10, PartNumberMarker=1, **wanted)['ObjectParts']
    same((found['IsTruncated'], found['PartNumberMarker'], [each['ChecksumSHA256'] for each in found['Parts']]),
         (False, 1, [each['ChecksumSHA256'] for each in parts[1:]]))


def bucket_keys():
    """They have no effect here, but are returned to the client that set them."""
    made = bucket()
    named = {'ServerSideEncryption': 'aws:kms', 'SSEKMSKeyId': 'k'}
    same(main().put_object(Bucket=made, Key='k', Body=b'x', BucketKeyEnabled=True, **named).get('BucketKeyEnabled'), True)
    same(main().head_object(Bucket=made, Key='k').get('BucketKeyEnabled'), True)
    same('BucketKeyEnabled' in main().put_object(Bucket=made, Key='k', Body=b'x', **named), False)
    main().put_bucket_encryption(Bucket=made, ServerSideEncryptionConfiguration={'Rules': [
        {'ApplyServerSideEncryptionByDefault': {'SSEAlgorithm': 'aws:kms', 'KMSMasterKeyID': 'other'}, 'BucketKeyEnabled': True}]})
    done = main().put_object(Bucket=made, Key='k', Body=b'x')
    same((done.get('BucketKeyEnabled'), done['SSEKMSKeyId']), (True, 'other'))


def small_reads():
    """The first read finds the object on the disk, the others in memory."""
    made = bucket()
    main().put_object(Bucket=made, Key='k', Body=b'x' * 4096, Metadata={'a': 'b'})
    link = signed_by('s3v4').generate_presigned_url('get_object', {'Bucket': made, 'Key': 'k'})
    for _ in range(3):
        found = main().get_object(Bucket=made, Key='k')
        same((found['Body'].read(), found['Metadata'], found['ContentLength']), (b'x' * 4096, {'a': 'b'}, 4096))
        found = main().get_object(Bucket=made, Key='k', Range='bytes=1-5')
        same((found['Body'].read(), found['ContentRange']), (b'xxxxx', 'bytes 1-5/4096'))
        same(refusal(anonymous().get_object, Bucket=made, Key='k'), (403, 'AccessDenied'))
        same(refusal(main().get_object, Bucket=made, Key='k', IfNoneMatch=found['ETag'])[0], 304)
        same(refusal(main().get_object, Bucket=made, Key='k', IfMatch='"x"'), (412, 'PreconditionFailed'))
        same(fetch(link), (200, b'x' * 4096))
    main().put_object(Bucket=made, Key='k', Body=b'new')
    same(main().get_object(Bucket=made, Key='k')['Body'].read(), b'new')
    main().put_object(Bucket=made, Key='text', Body=b'a' * 50000, ContentType='text/plain')
    for _ in range(3):
        answer = send('GET', '/%s/text' % made, {'Accept-Encoding': 'gzip'})
        same((len(answer.body), answer.headers.get('Content-Encoding')), (50000, None))


def copies_under_conditions():
    made = bucket()
    main().put_object(Bucket=made, Key='k', Body=b'x', ChecksumAlgorithm='SHA256')
    head = main().head_object(Bucket=made, Key='k')
    day = datetime.timedelta(days=1)
    for arguments, status in (
            ({'CopySourceIfMatch': head['ETag']}, 200), ({'CopySourceIfMatch': '"x"'}, 412), ({'CopySourceIfNoneMatch': head['ETag']}, 412),
            ({'CopySourceIfNoneMatch': '"x"'}, 200), ({'CopySourceIfModifiedSince': head['LastModified'] - day}, 200),
            ({'CopySourceIfModifiedSince': head['LastModified']}, 412), ({'CopySourceIfUnmodifiedSince': head['LastModified'] - day}, 412),
            ({'IfNoneMatch': '*'}, 412), ({'IfMatch': '"x"'}, 412), ({'IfMatch': head['ETag']}, 200)):
        same((arguments, refusal(main().copy_object, Bucket=made, Key='c', CopySource=made + '/k', **arguments)[0]), (arguments, status))
    copied = main().copy_object(Bucket=made, Key='c', CopySource=made + '/k')['CopyObjectResult']
    same((copied['ChecksumType'], 'ChecksumSHA256' in copied), ('FULL_OBJECT', True))


def denials_only_by_not_principal():
    made = bucket()
    statement = {'NotPrincipal': {'AWS': 'arn:aws:iam::000000000000:user/main'}, 'Action': 's3:ListBucket', 'Resource': 'arn:aws:s3:::' + made}
    for effect, expected in (('Allow', (400, 'MalformedPolicy')), ('Deny', (204, ''))):
        policy = json.dumps({'Version': '2012-10-17', 'Statement': [{'Effect': effect, **statement}]})
        same((effect, refusal(main().put_bucket_policy, Bucket=made, Policy=policy)), (effect, expected))


def forms_with_checksums():
    made = bucket()
    conditions = [{'bucket': made}, ['starts-with', '$key', 'foo'], {'acl': 'private'}, ['starts-with', '$Content-Type', 'text/plain'],
                  ['starts-with', '$x-amz-checksum-sha256', '']]
    for content, expected in ((b'bar', (204, '')), (b'other', (400, 'BadDigest'))):
        digest = base64.b64encode(hashlib.sha256(content).digest()).decode()
        answer = form(made, signed_form(made, conditions=conditions, **{'x-amz-checksum-sha256': digest}))
        same((content, (answer.status, answer.code)), (content, expected))
    same('ChecksumSHA256' in main().head_object(Bucket=made, Key='foo.txt', ChecksumMode='ENABLED'), True)


def old_signatures_with_odd_dates():
    made = bucket_with('k')
    for date in ('Bad Date', '', 'Tue, 07 Jul 1950 21:53:04 GMT', 'Tue, 07 Jul 2010 21:53:04 GMT', 'Tue, 07 Jul 2099 21:53:04 GMT'):
        text = 'GET\n\n\n%s\n/%s/k' % (date, made)
        signature = base64.b64encode(hmac.new(MAIN.secret_key.encode(), text.encode(), hashlib.sha1).digest()).decode()
        headers = {'Host': ENDPOINT.split('//')[1], 'Date': date, 'Authorization': 'AWS %s:%s' % (MAIN.access_key, signature)}
        same((date, send('GET', '/%s/k' % made, headers, credentials=None).status), (date, 403))


CASES = [lists_of_settings_never_made, keys_that_are_no_text, reads_during_changes, checksums_of_completions, bucket_keys, small_reads,
         copies_under_conditions, denials_only_by_not_principal, forms_with_checksums, old_signatures_with_odd_dates]
