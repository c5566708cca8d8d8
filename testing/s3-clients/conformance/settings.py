"""Bucket configuration (tags, CORS, lifecycle rules, default encryption) and object tags."""
import datetime
import time

from world import MAIN, bucket, bucket_with, main, anonymous, refusal, same, send


def tag_set(count, key='k%d', value='v'):
    return {'TagSet': [{'Key': key % number if '%d' in key else key, 'Value': value} for number in range(count)]}


def bucket_tags():
    made = bucket()
    main().put_bucket_tagging(Bucket=made, Tagging=tag_set(50))
    same(len(main().get_bucket_tagging(Bucket=made)['TagSet']), 50)
    same(refusal(main().put_bucket_tagging, Bucket=made, Tagging=tag_set(51))[0], 400)
    same(refusal(main().put_bucket_tagging, Bucket=made, Tagging=tag_set(2, 'same')), (400, 'InvalidTag'))
    same(refusal(main().put_bucket_tagging, Bucket=made, Tagging=tag_set(1, 'aws:x')), (400, 'InvalidTag'))
    same(len(main().get_bucket_tagging(Bucket=made)['TagSet']), 50)
    main().delete_bucket_tagging(Bucket=made)
    same(refusal(main().get_bucket_tagging, Bucket=made), (404, 'NoSuchTagSet'))


def object_tags():
    made = bucket_with('k')
    put = main().put_object_tagging
    same(refusal(put, Bucket=made, Key='k', Tagging=tag_set(10, 'x' * 127 + '%d', 'y' * 256)), (200, ''))
    same(main().head_object(Bucket=made, Key='k').get('TagCount'), 10)
    same(main().get_object(Bucket=made, Key='k')['TagCount'], 10)
    for wrong in (tag_set(11), tag_set(1, 'x' * 129), tag_set(1, 'x', 'y' * 257), tag_set(2, 'same')):
        same(refusal(put, Bucket=made, Key='k', Tagging=wrong), (400, 'InvalidTag'))
    same(len(main().get_object_tagging(Bucket=made, Key='k')['TagSet']), 10)
    same(refusal(main().delete_object_tagging, Bucket=made, Key='k'), (204, ''))
    same(main().get_object_tagging(Bucket=made, Key='k')['TagSet'], [])
    same(refusal(put, Bucket=made, Key='absent', Tagging=tag_set(1)), (404, 'NoSuchKey'))
    main().put_object(Bucket=made, Key='k', Tagging='foo=bar&bar')
    same(main().get_object_tagging(Bucket=made, Key='k')['TagSet'], [{'Key': 'bar', 'Value': ''}, {'Key': 'foo', 'Value': 'bar'}])
    many = '&'.join('k%d=v' % number for number in range(11))
    same(refusal(main().put_object, Bucket=made, Key='k', Tagging=many)[0], 400)
    same(refusal(main().put_object, Bucket=made, Key='k', Tagging='a=1&a=2')[0], 400)
    same(refusal(main().create_multipart_upload, Bucket=made, Key='k', Tagging=many)[0], 400)


def rules(*all_rules):
    return {'CORSRules': list(all_rules)}


def cors(made, method='GET', origin=None, asked=None, headers=None, key='k', credentials=None):
    sent = {name: value for name, value in (('Origin', origin), ('Access-Control-Request-Method', asked),
                                            ('Access-Control-Request-Headers', headers)) if value is not None}
    answer = send(method, '/%s/%s' % (made, key), sent, credentials=credentials)
    return answer.status, answer.headers.get('Access-Control-Allow-Origin'), answer.headers.get('Access-Control-Allow-Methods')


def cors_rules():
    made = bucket(ACL='public-read')
    main().put_object(Bucket=made, Key='k', ACL='public-read')
    same(refusal(main().get_bucket_cors, Bucket=made), (404, 'NoSuchCORSConfiguration'))
    wanted = [{'AllowedOrigins': ['*suffix'], 'AllowedMethods': ['GET']}, {'AllowedOrigins': ['start*end'], 'AllowedMethods': ['GET']},
              {'AllowedOrigins': ['prefix*'], 'AllowedMethods': ['GET']}, {'AllowedOrigins': ['*.put'], 'AllowedMethods': ['PUT']}]
    main().put_bucket_cors(Bucket=made, CORSConfiguration=rules(*wanted))
    same(main().get_bucket_cors(Bucket=made)['CORSRules'], wanted)
    for origin, shown in ((None, False), ('foo.suffix', True), ('foo.bar', False), ('foo.suffix.get', False), ('startend', True),
                          ('start1end', True), ('start12end', True), ('0start12end', False), ('prefix', True), ('prefix.suffix', True),
                          ('bla.prefix', False)):
        same((origin, cors(made, origin=origin)), (origin, (200, origin, 'GET') if shown else (200, None, None)))
    same(cors(made, origin='foo.suffix', key='absent'), (404, 'foo.suffix', 'GET'))
    same(cors(made, 'PUT', 'foo.suffix', 'GET'), (403, 'foo.suffix', 'GET'))
    same(cors(made, 'PUT', 'foo.suffix', 'PUT'), (403, None, None))
    same(cors(made, 'PUT', 'foo.suffix'), (403, None, None))
    same(cors(made, 'PUT', 'foo.put'), (403, 'foo.put', 'PUT'))
    same((cors(made, 'OPTIONS')[0], cors(made, 'OPTIONS', 'foo.suffix')[0]), (400, 400))
    same(cors(made, 'OPTIONS', 'foo.suffix', 'GET'), (200, 'foo.suffix', 'GET'))
    same(cors(made, 'OPTIONS', 'foo.bar', 'GET')[0], 403)
    same(cors(made, 'OPTIONS', 'foo.put', 'GET')[0], 403)
    same(cors(made, 'OPTIONS', 'foo.put', 'PUT'), (200, 'foo.put', 'PUT'))
    same(cors(made, 'OPTIONS', 'prefix', 'GET', 'x-amz-meta-x')[0], 403)


def cors_for_all():
    made = bucket(ACL='public-read')
    main().put_object(Bucket=made, Key='k', ACL='public-read')
    main().put_bucket_cors(Bucket=made, CORSConfiguration=rules(
        {'AllowedOrigins': ['*'], 'AllowedMethods': ['GET'], 'AllowedHeaders': ['x-amz-meta-*'], 'ExposeHeaders': ['x-amz-meta-header1'],
         'MaxAgeSeconds': 300, 'ID': 'one'}))
    same(cors(made, origin='example.origin'), (200, '*', 'GET'))
    answer = send('OPTIONS', '/%s/k' % made, {
        'Origin': 'o', 'Access-Control-Request-Method': 'GET', 'Access-Control-Request-Headers': 'X-Amz-Meta-A'}, credentials=None)
    same((answer.status, answer.headers['Access-Control-Max-Age'], answer.headers['Access-Control-Expose-Headers'],
          answer.headers['Access-Control-Allow-Headers'].lower()), (200, '300', 'x-amz-meta-header1', 'x-amz-meta-a'))
    for wrong, code in ((b'<CORSConfiguration/>', 'MalformedXML'), (b'nonsense', 'MalformedXML')):
        same(send('PUT', '/%s?cors' % made, body=wrong).code, code)
    same(refusal(main().put_bucket_cors, Bucket=made, CORSConfiguration=rules(
        {'AllowedOrigins': ['*'], 'AllowedMethods': ['PATCH']})), (400, 'InvalidRequest'))
    same(refusal(main().put_bucket_cors, Bucket=made, CORSConfiguration=rules(
        {'AllowedOrigins': ['*a*'], 'AllowedMethods': ['GET']})), (400, 'InvalidRequest'))
    same(refusal(main().delete_bucket_cors, Bucket=made), (204, ''))


def lifecycle(made, *all_rules):
    return refusal(main().put_bucket_lifecycle_configuration, Bucket=made, LifecycleConfiguration={'Rules': list(all_rules)})


def rule(**more):
    one = {'ID': 'one', 'Expiration': {'Days': 1}, 'Filter': {'Prefix': 'test/'}, 'Status': 'Enabled', **more}
    return {name: value for name, value in one.items() if value is not None}


def lifecycle_rules():
    made = bucket()
    for valid in (
            rule(), rule(Filter=None, Prefix='old/'), rule(Filter={'Prefix': ''}), rule(Filter={'Tag': {'Key': 'a', 'Value': 'b'}}),
            rule(Filter={'And': {'Prefix': 'x', 'Tags': [{'Key': 'a', 'Value': 'b'}, {'Key': 'c', 'Value': 'd'}]}}),
            rule(Filter={'ObjectSizeGreaterThan': 1000}), rule(Filter={'And': {'ObjectSizeGreaterThan': 1, 'ObjectSizeLessThan': 64000}}),
            rule(Expiration={'Date': datetime.datetime(2030, 1, 1, tzinfo=datetime.timezone.utc)}),
            rule(Expiration={'ExpiredObjectDeleteMarker': True}),
            rule(Expiration=None, NoncurrentVersionExpiration={'NoncurrentDays': 2}),
            rule(Expiration=None, NoncurrentVersionExpiration={'NoncurrentDays': 2, 'NewerNoncurrentVersions': 5}),
            rule(Expiration=None, AbortIncompleteMultipartUpload={'DaysAfterInitiation': 2}),
            rule(Expiration={'Days': 100}, Transitions=[{'Days': 30, 'StorageClass': 'STANDARD_IA'}, {'Days': 60, 'StorageClass': 'GLACIER'}]),
            rule(Expiration=None, Transitions=[
                {'Date': datetime.datetime(2030, 1, 1, tzinfo=datetime.timezone.utc), 'StorageClass': 'GLACIER'}]),
            rule(Expiration=None, NoncurrentVersionTransitions=[{'NoncurrentDays': 30, 'StorageClass': 'STANDARD_IA'}]),
            rule(Status='Disabled')):
        same((valid, lifecycle(made, valid)), (valid, (200, '')))
        same(main().get_bucket_lifecycle_configuration(Bucket=made)['Rules'], [valid])
    same(lifecycle(made, rule(ID=None)), (200, ''))
    assert main().get_bucket_lifecycle_configuration(Bucket=made)['Rules'][0]['ID']
    same(lifecycle(made, rule(Filter={})), (200, ''))


def wrong_lifecycle_rules():
    made = bucket()
    for wrong, code in (
            ([rule(ID='x' * 256)], 'InvalidArgument'), ([rule(), rule()], 'InvalidArgument'), ([rule(Status='enabled')], 'MalformedXML'),
            ([rule(Expiration={'Days': 0})], 'InvalidArgument'), ([rule(Expiration={'Days': -1})], 'InvalidArgument'),
            ([rule(Expiration={'Date': datetime.datetime(2030, 1, 1, 5, tzinfo=datetime.timezone.utc)})], 'InvalidArgument'),
            ([rule(Expiration=None)], 'InvalidRequest'), ([], 'MalformedXML'),
            ([rule(Expiration=None, Transitions=[{'Days': 30, 'StorageClass': 'NONSENSE'}])], 'MalformedXML'),
            ([rule(Expiration=None, Transitions=[{'Days': 30, 'StorageClass': 'GLACIER'}, {'Days': 40, 'StorageClass': 'GLACIER'}])],
             'InvalidRequest'),
            ([rule(Expiration={'Days': 10}, Transitions=[{'Days': 30, 'StorageClass': 'GLACIER'}])], 'InvalidArgument')):
        same((wrong, lifecycle(made, *wrong)), (wrong, (400, code)))
    same(refusal(main().get_bucket_lifecycle_configuration, Bucket=made), (404, 'NoSuchLifecycleConfiguration'))


def expiration_is_announced():
    made = bucket()
    lifecycle(made, rule(Filter={'Prefix': 'days/'}))
    for found in (main().put_object(Bucket=made, Key='days/k'), main().head_object(Bucket=made, Key='days/k')):
        assert 'rule-id="one"' in found['Expiration'] and 'expiry-date="' in found['Expiration'], found['Expiration']
    assert 'Expiration' not in main().put_object(Bucket=made, Key='k')
    lifecycle(made, rule(Filter={'Tag': {'Key': 'a', 'Value': 'b'}}))
    main().put_object(Bucket=made, Key='k', Tagging='a=b')
    assert 'Expiration' in main().head_object(Bucket=made, Key='k')
    main().delete_object_tagging(Bucket=made, Key='k')
    assert 'Expiration' not in main().head_object(Bucket=made, Key='k')


def default_encryption():
    made = bucket()
    same(refusal(main().get_bucket_encryption, Bucket=made), (404, 'ServerSideEncryptionConfigurationNotFoundError'))

    def put(algorithm, **more):
        return refusal(main().put_bucket_encryption, Bucket=made, ServerSideEncryptionConfiguration={
            'Rules': [{'ApplyServerSideEncryptionByDefault': {'SSEAlgorithm': algorithm, **more}}]})
    same(put('AES256'), (200, ''))
    found = main().get_bucket_encryption(Bucket=made)['ServerSideEncryptionConfiguration']['Rules'][0]
    same(found['ApplyServerSideEncryptionByDefault'], {'SSEAlgorithm': 'AES256'})
    same(main().put_object(Bucket=made, Key='k', Body=b'x' * 1000)['ServerSideEncryption'], 'AES256')
    same(main().head_object(Bucket=made, Key='k')['ServerSideEncryption'], 'AES256')
    same(main().get_object(Bucket=made, Key='k')['Body'].read(), b'x' * 1000)
    same(put('AES256', KMSMasterKeyID='x')[0], 400)
    same(put('nonsense'), (400, 'MalformedXML'))
    same(put('aws:kms', KMSMasterKeyID='some-key'), (200, ''))
    done = main().put_object(Bucket=made, Key='k', Body=b'y' * 1000)
    same((done['ServerSideEncryption'], done['SSEKMSKeyId']), ('aws:kms', 'some-key'))
    same(main().get_object(Bucket=made, Key='k')['Body'].read(), b'y' * 1000)
    same(refusal(main().delete_bucket_encryption, Bucket=made), (204, ''))
    same(refusal(main().delete_bucket_encryption, Bucket=made), (204, ''))


def logging():
    made, target = bucket(), bucket()
    wanted = {'TargetBucket': target, 'TargetPrefix': 'log/'}

    def put(**changed):
        return refusal(main().put_bucket_logging, Bucket=made, BucketLoggingStatus={'LoggingEnabled': {**wanted, **changed}})

    same(put(), (400, 'InvalidTargetBucketForLogging'))
    main().put_bucket_acl(Bucket=target, ACL='log-delivery-write')
    same((put(TargetBucket='missing-' + made), put()), ((400, 'InvalidTargetBucketForLogging'), (200, '')))
    same(main().get_bucket_logging(Bucket=made)['LoggingEnabled'], wanted)
    main().put_object(Bucket=made, Key='k', Body=b'x')
    lines = ''
    end = time.monotonic() + 60
    while ' REST.PUT.OBJECT ' not in lines and time.monotonic() < end:
        time.sleep(0.5)
        logs = main().list_objects_v2(Bucket=target, Prefix='log/').get('Contents', [])
        lines = ''.join(main().get_object(Bucket=target, Key=each['Key'])['Body'].read().decode() for each in logs)
    assert lines.startswith('%s %s [' % (main().list_buckets()['Owner']['ID'], made)), lines
    assert ' REST.PUT.OBJECT k "PUT /%s/k HTTP/1.1" 200 - - 1 ' % made in lines, lines
    same(refusal(main().put_bucket_logging, Bucket=made, BucketLoggingStatus={}), (200, ''))
    assert 'LoggingEnabled' not in main().get_bucket_logging(Bucket=made)


def continues():
    """The client sends the body of an upload only after the server has agreed."""
    import socket
    import urllib.parse
    import world
    made = bucket()
    url = urllib.parse.urlsplit(world.ENDPOINT)
    for acl, status in (('private', b'403'), ('public-read-write', b'100')):
        main().put_bucket_acl(Bucket=made, ACL=acl)
        with socket.create_connection((url.hostname, url.port), 20) as connection:
            connection.sendall(('PUT /%s/k HTTP/1.1\r\nHost: %s\r\nAccept-Encoding: identity\r\nContent-Length: 4\r\n'
                                'Expect: 100-continue\r\n\r\n' % (made, url.netloc)).encode())
            same(connection.recv(1000).split(b' ')[1], status)


def odd_metadata():
    made = bucket()
    for sent, found in (('Hello World\xe9', '=?UTF-8?B?SGVsbG8gV29ybGTDqQ==?='), ('a  b', 'a  b'),
                        ('é'.encode().decode('latin-1'), '=?UTF-8?B?w6k=?=')):
        answer = send('PUT', '/%s/k' % made, {'x-amz-meta-m': sent}, b'x')
        same((sent, answer.status), (sent, 200))
        same(send('GET', '/%s/k' % made).headers.get('x-amz-meta-m'), found)
    same(refusal(anonymous().get_object, Bucket=made, Key='k')[0], 403)
    same(send('GET', '/%s/k' % made, credentials=MAIN).status, 200)


CASES = [bucket_tags, object_tags, cors_rules, cors_for_all, lifecycle_rules, wrong_lifecycle_rules, expiration_is_announced,
         default_encryption, logging, continues, odd_metadata]
