"""Server-side encryption with customer-provided, server-managed and named keys."""
import base64
import hashlib

from world import bucket, main, refusal, same, send

KEY = b'k' * 32
CUSTOMER = {'SSECustomerAlgorithm': 'AES256', 'SSECustomerKey': KEY}
OTHER = {'SSECustomerAlgorithm': 'AES256', 'SSECustomerKey': b'o' * 32}
MIB = 1 << 20


def headers(key=KEY, prefix='x-amz-server-side-encryption-customer-', without=()):
    every = {'algorithm': 'AES256', 'key': base64.b64encode(key).decode(), 'key-MD5': base64.b64encode(hashlib.md5(key).digest()).decode()}
    return {prefix + name: value for name, value in every.items() if name not in without}


def customer_keys():
    made = bucket()
    for size in (0, 1, 13, 1024, MIB + 7):
        body = b'A' * size
        put = main().put_object(Bucket=made, Key='k', Body=body, **CUSTOMER)
        same(put['SSECustomerAlgorithm'], 'AES256')
        got = main().get_object(Bucket=made, Key='k', **CUSTOMER)
        same((got['Body'].read() == body, got['SSECustomerAlgorithm'], got['SSECustomerKeyMD5']), (True, 'AES256', put['SSECustomerKeyMD5']))
    same(refusal(main().head_object, Bucket=made, Key='k')[0], 400)
    same(refusal(main().head_object, Bucket=made, Key='k', **CUSTOMER)[0], 200)
    same(refusal(main().get_object, Bucket=made, Key='k'), (400, 'InvalidRequest'))
    same(refusal(main().get_object, Bucket=made, Key='k', **OTHER)[0], 403)
    same(main().get_object(Bucket=made, Key='k', Range='bytes=5-9', **CUSTOMER)['Body'].read(), b'AAAAA')
    main().put_object(Bucket=made, Key='plain', Body=b'x')
    same(refusal(main().get_object, Bucket=made, Key='plain', **CUSTOMER)[0], 400)


def wrong_customer_keys():
    made = bucket()
    for sent in (headers(without=['key']), headers(without=['key-MD5']), headers(without=['algorithm']), headers(b'short'),
                 {**headers(), 'x-amz-server-side-encryption-customer-key-MD5': 'AAAAAAAAAAAAAAAAAAAAAA=='},
                 {**headers(), 'x-amz-server-side-encryption': 'AES256'}, {**headers(), 'x-amz-server-side-encryption': 'aws:kms'},
                 {'x-amz-server-side-encryption': 'AES256', 'x-amz-server-side-encryption-aws-kms-key-id': 'k'},
                 {'x-amz-server-side-encryption': 'aes:kms'}, {'x-amz-server-side-encryption-aws-kms-key-id': 'k'}):
        answer = send('PUT', '/%s/k' % made, sent, b'x')
        same((sent, answer.status, answer.code), (sent, 400, 'InvalidArgument'))
    same(refusal(main().head_object, Bucket=made, Key='k')[0], 404)


def uploads_with_customer_keys():
    made = bucket()
    begun = main().create_multipart_upload(Bucket=made, Key='k', **CUSTOMER)
    same(begun['SSECustomerAlgorithm'], 'AES256')
    arguments = {'Bucket': made, 'Key': 'k', 'UploadId': begun['UploadId']}
    same(refusal(main().upload_part, PartNumber=1, Body=b'x', **arguments)[0], 400)
    same(refusal(main().upload_part, PartNumber=1, Body=b'x', **arguments, **OTHER)[0], 400)
    bodies = [b'a' * 5 * MIB, b'b' * 100]
    parts = [{'PartNumber': number, 'ETag': main().upload_part(PartNumber=number, Body=body, **arguments, **CUSTOMER)['ETag']}
             for number, body in enumerate(bodies, 1)]
    main().complete_multipart_upload(MultipartUpload={'Parts': parts}, **arguments)
    same(main().get_object(Bucket=made, Key='k', **CUSTOMER)['Body'].read() == b''.join(bodies), True)
    same(main().get_object(Bucket=made, Key='k', PartNumber=2, **CUSTOMER)['Body'].read(), bodies[1])


MODES = {
    'none': ({}, {}), 'customer': (CUSTOMER, {'CopySource' + name: value for name, value in CUSTOMER.items()}),
    'server': ({'ServerSideEncryption': 'AES256'}, {}), 'named': ({'ServerSideEncryption': 'aws:kms', 'SSEKMSKeyId': 'some-key'}, {})}


def copies():
    made = bucket()
    for source, (writing, copying) in MODES.items():
        for size in (1, 1024, MIB):
            main().put_object(Bucket=made, Key=source, Body=b'S' * size, **writing)
            for target, (asked, _) in MODES.items():
                if size == 1024 and target == source:
                    continue
                done = main().copy_object(Bucket=made, Key='c', CopySource={'Bucket': made, 'Key': source}, **copying, **asked)
                same((source, target, done.get('ServerSideEncryption'), done.get('SSECustomerAlgorithm')),
                     (source, target, asked.get('ServerSideEncryption'), asked.get('SSECustomerAlgorithm')))
                reading = asked if target == 'customer' else {}
                same(main().get_object(Bucket=made, Key='c', **reading)['Body'].read() == b'S' * size, True)
                begun = main().create_multipart_upload(Bucket=made, Key='p', **asked)['UploadId']
                part = main().upload_part_copy(Bucket=made, Key='p', UploadId=begun, PartNumber=1, CopySource={'Bucket': made, 'Key': source},
                                               **copying, **reading)['CopyPartResult']['ETag']
                main().complete_multipart_upload(Bucket=made, Key='p', UploadId=begun, MultipartUpload={
                    'Parts': [{'PartNumber': 1, 'ETag': part}]})
                same(main().get_object(Bucket=made, Key='p', **reading)['Body'].read() == b'S' * size, True)


def named_keys():
    made = bucket()
    asked = {'ServerSideEncryption': 'aws:kms', 'SSEKMSKeyId': 'some-key'}
    for size in (1, 13, 1024, MIB):
        put = main().put_object(Bucket=made, Key='k', Body=b'x' * size, **asked)
        same((put['ServerSideEncryption'], put['SSEKMSKeyId']), ('aws:kms', 'some-key'))
        got = main().get_object(Bucket=made, Key='k')
        same((got['Body'].read() == b'x' * size, got['ServerSideEncryption'], got['SSEKMSKeyId']), (True, 'aws:kms', 'some-key'))
    put = main().put_object(Bucket=made, Key='k', Body=b'x', ServerSideEncryption='aws:kms')
    assert put['SSEKMSKeyId'], put
    same(send('HEAD', '/%s/k' % made, {'x-amz-server-side-encryption': 'aws:kms'}).status, 400)
    begun = main().create_multipart_upload(Bucket=made, Key='p', **asked)
    same((begun['ServerSideEncryption'], begun['SSEKMSKeyId']), ('aws:kms', 'some-key'))
    parts = [{'PartNumber': number, 'ETag': main().upload_part(
        Bucket=made, Key='p', UploadId=begun['UploadId'], PartNumber=number, Body=body)['ETag']}
        for number, body in ((1, b'a' * 5 * MIB), (2, b'b'))]
    done = main().complete_multipart_upload(Bucket=made, Key='p', UploadId=begun['UploadId'], MultipartUpload={'Parts': parts})
    same((done.get('ServerSideEncryption'), done.get('SSEKMSKeyId')), ('aws:kms', 'some-key'))
    same(main().get_object(Bucket=made, Key='p')['Body'].read() == b'a' * 5 * MIB + b'b', True)


def server_keys():
    made = bucket()
    begun = main().create_multipart_upload(Bucket=made, Key='p', ServerSideEncryption='AES256')
    same(begun['ServerSideEncryption'], 'AES256')
    part = main().upload_part(Bucket=made, Key='p', UploadId=begun['UploadId'], PartNumber=1, Body=b'x')
    same(part['ServerSideEncryption'], 'AES256')
    done = main().complete_multipart_upload(Bucket=made, Key='p', UploadId=begun['UploadId'], MultipartUpload={
        'Parts': [{'PartNumber': 1, 'ETag': part['ETag']}]})
    same(done.get('ServerSideEncryption'), 'AES256')
    same(main().head_object(Bucket=made, Key='p')['ServerSideEncryption'], 'AES256')


CASES = [customer_keys, wrong_customer_keys, uploads_with_customer_keys, copies, named_keys, server_keys]
