"""Buckets and objects owned by non-admin users, and other users' access to them."""
import json

from world import OTHER_ID, bucket, main, name, anonymous, other, own, refusal, same


def mine(**arguments):
    made = name()
    own().create_bucket(Bucket=made, **arguments)
    return made


def everything_in_own_buckets():
    made = mine()
    client = own()
    assert made in [each['Name'] for each in client.list_buckets()['Buckets']]
    policy = json.dumps({'Version': '2012-10-17', 'Statement': [
        {'Effect': 'Allow', 'Principal': '*', 'Action': 's3:GetObject', 'Resource': 'arn:aws:s3:::%s/public/*' % made}]})
    for call, arguments in (
            (client.put_object, {'Key': 'k', 'Body': b'x'}), (client.get_object, {'Key': 'k'}), (client.head_bucket, {}),
            (client.list_objects_v2, {}), (client.put_object_tagging, {'Key': 'k', 'Tagging': {'TagSet': [{'Key': 'a', 'Value': 'b'}]}}),
            (client.get_object_tagging, {'Key': 'k'}), (client.put_object_acl, {'Key': 'k', 'ACL': 'private'}),
            (client.get_object_acl, {'Key': 'k'}), (client.get_bucket_acl, {}), (client.put_bucket_acl, {'ACL': 'private'}),
            (client.put_bucket_versioning, {'VersioningConfiguration': {'Status': 'Enabled'}}), (client.get_bucket_versioning, {}),
            (client.put_bucket_policy, {'Policy': policy}), (client.get_bucket_policy, {}), (client.delete_bucket_policy, {}),
            (client.put_bucket_tagging, {'Tagging': {'TagSet': [{'Key': 'a', 'Value': 'b'}]}}), (client.get_bucket_location, {}),
            (client.put_bucket_cors, {'CORSConfiguration': {'CORSRules': [{'AllowedOrigins': ['*'], 'AllowedMethods': ['GET']}]}}),
            (client.put_bucket_lifecycle_configuration, {'LifecycleConfiguration': {'Rules': [
                {'ID': 'a', 'Prefix': 'x', 'Status': 'Enabled', 'Expiration': {'Days': 1}}]}}),
            (client.copy_object, {'Key': 'c', 'CopySource': made + '/k'}), (client.create_multipart_upload, {'Key': 'p'}),
            (client.list_multipart_uploads, {}), (client.delete_object, {'Key': 'c'}), (client.list_object_versions, {}),
            (client.get_public_access_block, {}), (client.put_bucket_ownership_controls, {'OwnershipControls': {
                'Rules': [{'ObjectOwnership': 'BucketOwnerPreferred'}]}})):
        found = refusal(call, Bucket=made, **arguments)
        same((call.__name__, found[0] < 300 or found[1] == 'NoSuchPublicAccessBlockConfiguration'), (call.__name__, True))
    same(refusal(client.get_object, Bucket=made, Key='absent'), (404, 'NoSuchKey'))
    for client in (other(), anonymous()):
        same((refusal(client.get_object, Bucket=made, Key='k')[0], refusal(client.list_objects, Bucket=made)[0]), (403, 403))
    again = mine()
    same(refusal(own().create_bucket, Bucket=again), (409, 'BucketAlreadyOwnedByYou'))
    same(refusal(own().delete_bucket, Bucket=again), (204, ''))


def nothing_in_others_buckets():
    made = bucket()
    main().put_object(Bucket=made, Key='k', Body=b'x')
    for call, arguments in (
            (own().put_object, {'Key': 'n'}), (own().get_object, {'Key': 'k'}), (own().head_bucket, {}), (own().delete_bucket, {}),
            (own().list_objects_v2, {}), (own().get_bucket_acl, {}), (own().put_bucket_acl, {'ACL': 'public-read'}),
            (own().delete_bucket_policy, {}), (own().get_bucket_versioning, {}), (own().delete_object, {'Key': 'k'})):
        same((call.__name__, refusal(call, Bucket=made, **arguments)[0]), (call.__name__, 403))
    same(refusal(own().create_bucket, Bucket=made), (409, 'BucketAlreadyExists'))
    same(refusal(other().create_bucket, Bucket=name()), (403, 'AccessDenied'))
    assert made not in [each['Name'] for each in own().list_buckets()['Buckets']]


def own_objects_in_others_buckets():
    made = mine(ACL='public-read-write')
    other().put_object(Bucket=made, Key='k', Body=b'x')
    same(refusal(other().get_object, Bucket=made, Key='k'), (200, ''))
    same(refusal(other().get_object_acl, Bucket=made, Key='k'), (200, ''))
    same(refusal(own().get_object, Bucket=made, Key='k'), (403, 'AccessDenied'))
    same(refusal(other().put_object_acl, Bucket=made, Key='k', ACL='bucket-owner-read'), (200, ''))
    same(refusal(own().get_object, Bucket=made, Key='k'), (200, ''))
    same(refusal(own().get_object_acl, Bucket=made, Key='k'), (403, 'AccessDenied'))
    other().put_object(Bucket=made, Key='k', Body=b'x', ACL='bucket-owner-full-control')
    same(refusal(own().get_object_acl, Bucket=made, Key='k'), (200, ''))
    same(refusal(own().delete_object, Bucket=made, Key='k'), (204, ''))
    own().put_object(Bucket=made, Key='mine', Body=b'x', GrantFullControl='id=' + OTHER_ID)
    same(refusal(other().put_object_acl, Bucket=made, Key='mine', ACL='public-read'), (200, ''))
    same(own().get_object_acl(Bucket=made, Key='mine')['Owner']['ID'], own().list_buckets()['Owner']['ID'])


def access_by_lists():
    for of_bucket, of_object, other_object, lists, writes in (
            ('private', 'private', 403, 403, 403), ('private', 'public-read', 200, 403, 403), ('private', 'public-read-write', 200, 403, 403),
            ('public-read', 'private', 403, 200, 403), ('public-read', 'public-read', 200, 200, 403),
            ('public-read-write', 'private', 403, 200, 200), ('public-read-write', 'public-read', 200, 200, 200)):
        made = mine(ACL=of_bucket)
        own().put_object(Bucket=made, Key='k', Body=b'x', ACL=of_object)
        own().put_object(Bucket=made, Key='hidden', Body=b'x')
        for client in (other(), anonymous()):
            same((of_bucket, of_object, refusal(client.get_object, Bucket=made, Key='k')[0], refusal(client.get_object, Bucket=made, Key='hidden')[0],
                  refusal(client.list_objects, Bucket=made)[0], refusal(client.list_objects_v2, Bucket=made)[0],
                  refusal(client.put_object, Bucket=made, Key='new', Body=b'y')[0]),
                 (of_bucket, of_object, other_object, 403, lists, lists, writes))


def copies_between_owners():
    source, target = mine(), bucket()
    own().put_object(Bucket=source, Key='k', Body=b'x')
    same(refusal(other().copy_object, Bucket=target, Key='c', CopySource=source + '/k'), (403, 'AccessDenied'))
    own().put_object_acl(Bucket=source, Key='k', ACL='public-read')
    main().put_bucket_acl(Bucket=target, ACL='public-read-write')
    same(refusal(other().copy_object, Bucket=target, Key='c', CopySource=source + '/k'), (200, ''))
    same(refusal(other().get_object, Bucket=target, Key='c'), (200, ''))


CASES = [everything_in_own_buckets, nothing_in_others_buckets, own_objects_in_others_buckets, access_by_lists, copies_between_owners]
