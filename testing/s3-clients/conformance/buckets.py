"""Buckets: names, creation, deletion, settings, and the listing of all of them."""
import datetime
import json

from world import bucket, bucket_with, main, name, anonymous, other, refusal, same, send


def names():
    for wrong in ('ab', 'a' * 64, 'Upper-case', 'under_score', '-front', 'back-', 'dots..two', '192.168.5.4', 'dash-.dot', 'dot.-dash',
                  'xn--front', 'back-s3alias'):
        answer = send('PUT', '/' + wrong)
        same((wrong, answer.status, answer.code), (wrong, 400, 'InvalidBucketName'))
    for right in ('a' * 63, 'a.b-c', '0start', 'many.dots.in.it'):
        unique = (name() + '-' + right)[:63].rstrip('-.')
        same(refusal(main().create_bucket, Bucket=unique), (200, ''))


def life():
    made = bucket()
    head = main().head_bucket(Bucket=made)
    same(head['BucketRegion'], 'us-east-1')
    assert made in [each['Name'] for each in main().list_buckets()['Buckets']]
    same(refusal(main().create_bucket, Bucket=made), (409, 'BucketAlreadyOwnedByYou'))
    same(refusal(main().delete_bucket, Bucket=made), (204, ''))
    same(refusal(main().delete_bucket, Bucket=made), (404, 'NoSuchBucket'))
    same(refusal(main().head_bucket, Bucket=made), (404, '404'))


def missing():
    gone = name()
    for call, arguments in (
            (main().list_objects, {}), (main().list_objects_v2, {}), (main().list_object_versions, {}), (main().get_bucket_acl, {}),
            (main().get_bucket_location, {}), (main().get_bucket_policy, {}), (main().get_bucket_cors, {}),
            (main().get_bucket_tagging, {}), (main().get_bucket_versioning, {}), (main().get_bucket_lifecycle_configuration, {}),
            (main().get_public_access_block, {}), (main().get_bucket_ownership_controls, {}), (main().get_bucket_encryption, {}),
            (main().list_multipart_uploads, {}), (main().get_object, {'Key': 'k'}), (main().put_object, {'Key': 'k'}),
            (main().delete_object, {'Key': 'k'}), (main().create_multipart_upload, {'Key': 'k'}),
            (main().delete_objects, {'Delete': {'Objects': [{'Key': 'k'}]}}),
            (main().copy_object, {'Key': 'k', 'CopySource': gone + '/k'})):
        same((call.__name__, refusal(call, Bucket=gone, **arguments)), (call.__name__, (404, 'NoSuchBucket')))


def not_empty():
    full = bucket_with('a/b/c')
    same(refusal(main().delete_bucket, Bucket=full), (409, 'BucketNotEmpty'))
    main().delete_object(Bucket=full, Key='a/b/c')
    same(refusal(main().delete_bucket, Bucket=full), (204, ''))


def location():
    same(main().get_bucket_location(Bucket=bucket())['LocationConstraint'], None)
    far = bucket(CreateBucketConfiguration={'LocationConstraint': 'eu-west-1'})
    same(main().get_bucket_location(Bucket=far)['LocationConstraint'], 'eu-west-1')
    same(send('PUT', '/' + name(), body=b'<CreateBucketConfiguration').code, 'MalformedXML')


def pages_of_buckets():
    made = sorted(bucket() for _ in range(3))
    seen, token = [], {}
    while True:
        page = main().list_buckets(MaxBuckets=1, Prefix=made[0][:12], **token)
        assert len(page['Buckets']) <= 1
        seen += [each['Name'] for each in page['Buckets']]
        if 'ContinuationToken' not in page:
            break
        token = {'ContinuationToken': page['ContinuationToken']}
    assert set(made) <= set(seen) and seen == sorted(seen), seen
    same(refusal(main().list_buckets, MaxBuckets=10001), (400, 'InvalidArgument'))
    assert refusal(anonymous().list_buckets)[0] == 403


def creation_date():
    made = bucket()
    found = [each for each in main().list_buckets()['Buckets'] if each['Name'] == made][0]['CreationDate']
    assert abs(datetime.datetime.now(datetime.timezone.utc) - found) < datetime.timedelta(minutes=1)


def settings_never_made():
    made = bucket()
    for call, code in (
            (main().get_bucket_policy, 'NoSuchBucketPolicy'), (main().get_bucket_cors, 'NoSuchCORSConfiguration'),
            (main().get_bucket_tagging, 'NoSuchTagSet'), (main().get_bucket_website, 'NoSuchWebsiteConfiguration'),
            (main().get_bucket_lifecycle_configuration, 'NoSuchLifecycleConfiguration'),
            (main().get_bucket_replication, 'ReplicationConfigurationNotFoundError'),
            (main().get_object_lock_configuration, 'ObjectLockConfigurationNotFoundError'),
            (main().get_public_access_block, 'NoSuchPublicAccessBlockConfiguration')):
        same((call.__name__, refusal(call, Bucket=made)), (call.__name__, (404, code)))
    assert 'Status' not in main().get_bucket_versioning(Bucket=made)
    assert 'LoggingEnabled' not in main().get_bucket_logging(Bucket=made)
    same(main().get_bucket_request_payment(Bucket=made)['Payer'], 'BucketOwner')
    for call in (main().delete_bucket_policy, main().delete_bucket_cors, main().delete_bucket_tagging, main().delete_bucket_website,
                 main().delete_bucket_lifecycle, main().delete_public_access_block, main().delete_bucket_replication):
        same((call.__name__, refusal(call, Bucket=made)), (call.__name__, (204, '')))


def unknown_subresource_changes_nothing():
    full = bucket_with('k')
    for method in ('PUT', 'DELETE'):
        for part in ('website', 'replication', 'accelerate', 'inventory&id=1', 'analytics&id=1', 'metrics&id=1', 'nonsense'):
            if method == 'DELETE' and part in ('website', 'replication'):
                continue
            assert send(method, '/%s?%s' % (full, part)).status in (400, 405, 501), (method, part)
    same(send('POST', '/%s/k?select&select-type=2' % full).status, 501)
    same((send('PUT', '/%s?logging' % full, body=b'<BucketLoggingStatus/>').status,
          send('PUT', '/%s?logging' % full, body=b'<BucketLoggingStatus><LoggingEnabled/></BucketLoggingStatus>').status), (200, 400))
    same(main().get_object(Bucket=full, Key='k')['Body'].read(), b'k')


def public_access_block():
    made = bucket()
    rules = {'BlockPublicAcls': True, 'IgnorePublicAcls': True, 'BlockPublicPolicy': True, 'RestrictPublicBuckets': False}
    main().put_public_access_block(Bucket=made, PublicAccessBlockConfiguration=rules)
    same(main().get_public_access_block(Bucket=made)['PublicAccessBlockConfiguration'], rules)
    same(refusal(main().put_bucket_acl, Bucket=made, ACL='public-read'), (403, 'AccessDenied'))
    same(refusal(main().put_bucket_acl, Bucket=made, ACL='private'), (200, ''))
    same(refusal(main().put_object, Bucket=made, Key='k', ACL='public-read'), (403, 'AccessDenied'))
    same(refusal(main().put_object, Bucket=made, Key='k', ACL='private'), (200, ''))
    same(refusal(main().put_object_acl, Bucket=made, Key='k', ACL='public-read'), (403, 'AccessDenied'))
    policy = {'Version': '2012-10-17', 'Statement': [
        {'Effect': 'Allow', 'Principal': '*', 'Action': 's3:GetObject', 'Resource': 'arn:aws:s3:::%s/*' % made}]}
    same(refusal(main().put_bucket_policy, Bucket=made, Policy=json.dumps(policy)), (403, 'AccessDenied'))
    main().delete_public_access_block(Bucket=made)
    same(refusal(main().put_bucket_policy, Bucket=made, Policy=json.dumps(policy)), (204, ''))
    same(refusal(anonymous().get_object, Bucket=made, Key='k'), (200, ''))
    main().put_public_access_block(Bucket=made, PublicAccessBlockConfiguration={'RestrictPublicBuckets': True})
    same(refusal(anonymous().get_object, Bucket=made, Key='k'), (403, 'AccessDenied'))


def public_lists_are_ignored():
    made = bucket()
    main().put_object(Bucket=made, Key='k', Body=b'x', ACL='public-read')
    same(refusal(anonymous().get_object, Bucket=made, Key='k'), (200, ''))
    main().put_public_access_block(Bucket=made, PublicAccessBlockConfiguration={'IgnorePublicAcls': True})
    same(refusal(anonymous().get_object, Bucket=made, Key='k'), (403, 'AccessDenied'))


def ownership():
    made = bucket(ObjectOwnership='BucketOwnerEnforced')
    rule = main().get_bucket_ownership_controls(Bucket=made)['OwnershipControls']['Rules']
    same(rule, [{'ObjectOwnership': 'BucketOwnerEnforced'}])
    same(refusal(main().put_bucket_acl, Bucket=made, ACL='public-read'), (400, 'AccessControlListNotSupported'))
    same(refusal(main().put_object, Bucket=made, Key='k', ACL='public-read'), (400, 'AccessControlListNotSupported'))
    same(refusal(main().put_object, Bucket=made, Key='k', ACL='bucket-owner-full-control'), (200, ''))
    for each in ('BucketOwnerPreferred', 'ObjectWriter'):
        main().put_bucket_ownership_controls(Bucket=made, OwnershipControls={'Rules': [{'ObjectOwnership': each}]})
        same(main().get_bucket_ownership_controls(Bucket=made)['OwnershipControls']['Rules'][0]['ObjectOwnership'], each)
    same(refusal(main().delete_bucket_ownership_controls, Bucket=made), (204, ''))
    same(refusal(main().get_bucket_ownership_controls, Bucket=made), (404, 'OwnershipControlsNotFoundError'))
    wrong = b'<OwnershipControls><Rule><ObjectOwnership>Nobody</ObjectOwnership></Rule></OwnershipControls>'
    same(send('PUT', '/%s?ownershipControls' % made, body=wrong).code, 'MalformedXML')


def expected_owner():
    made = bucket_with('k')
    owner = main().list_buckets()['Owner']['ID']
    same(refusal(main().head_bucket, Bucket=made, ExpectedBucketOwner=owner), (200, ''))
    same(refusal(main().list_objects_v2, Bucket=made, ExpectedBucketOwner='111122223333'), (403, 'AccessDenied'))
    same(refusal(main().delete_object, Bucket=made, Key='k', ExpectedBucketOwner='111122223333'), (403, 'AccessDenied'))
    same(refusal(main().head_object, Bucket=made, Key='k'), (200, ''))


def strangers():
    made = bucket_with('k')
    for client in (other(), anonymous()):
        for call, arguments in ((client.list_objects, {}), (client.head_bucket, {}), (client.get_object, {'Key': 'k'}),
                                (client.put_object, {'Key': 'n'}), (client.delete_object, {'Key': 'k'}), (client.get_bucket_acl, {}),
                                (client.delete_bucket, {}), (client.get_bucket_policy, {}), (client.get_object, {'Key': 'absent'})):
            same((call.__name__, refusal(call, Bucket=made, **arguments)[0]), (call.__name__, 403))
    same(refusal(main().head_object, Bucket=made, Key='k'), (200, ''))


CASES = [names, life, missing, not_empty, location, pages_of_buckets, creation_date, settings_never_made,
         unknown_subresource_changes_nothing, public_access_block, public_lists_are_ignored, ownership, expected_owner, strangers]
