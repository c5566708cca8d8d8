"""The permission each operation requires according to the action reference, and how policies identify principals."""
from access import rule, statement
from world import OTHER_ID, bucket, main, other, refusal, same

OTHER_USER = {'AWS': 'arn:aws:iam::000000000000:user/other'}
TAGS = {'TagSet': [{'Key': 'a', 'Value': 'b'}]}


def check(made, action, call, **arguments):
    """With the permission, the request may fail for another reason; without it, always for this one."""
    rule(made, statement(made, 'Allow', 's3:' + action, OTHER_USER))
    found = refusal(call, Bucket=made, **arguments)[0]
    same((action, call.__name__, found in (400, 403)), (action, call.__name__, False))
    rule(made, statement(made, 'Allow', 's3:*', OTHER_USER), statement(made, 'Deny', 's3:' + action, OTHER_USER))
    same((action, call.__name__, refusal(call, Bucket=made, **arguments)[0]), (action, call.__name__, 403))


def actions_of_objects():
    made, client = bucket(), other()
    main().put_bucket_versioning(Bucket=made, VersioningConfiguration={'Status': 'Enabled'})
    latest = {'Key': 'k'}
    version = {'Key': 'k', 'VersionId': main().put_object(Bucket=made, Key='k', Body=b'x')['VersionId']}
    upload = {'Key': 'm', 'UploadId': main().create_multipart_upload(Bucket=made, Key='m')['UploadId']}
    for action, call, arguments in (
            ('GetObject', client.get_object, latest), ('GetObject', client.head_object, latest), ('GetObjectVersion', client.get_object, version),
            ('GetObjectVersion', client.head_object, version), ('GetObjectAcl', client.get_object_acl, latest),
            ('GetObjectVersionAcl', client.get_object_acl, version), ('GetObjectTagging', client.get_object_tagging, latest),
            ('GetObjectVersionTagging', client.get_object_tagging, version),
            ('PutObjectTagging', client.put_object_tagging, {**latest, 'Tagging': TAGS}),
            ('PutObjectVersionTagging', client.put_object_tagging, {**version, 'Tagging': TAGS}),
            ('DeleteObjectTagging', client.delete_object_tagging, latest), ('DeleteObjectVersionTagging', client.delete_object_tagging, version),
            ('PutObject', client.put_object, {'Key': 'n'}), ('PutObject', client.create_multipart_upload, {'Key': 'p'}),
            ('PutObject', client.upload_part, {**upload, 'PartNumber': 1, 'Body': b'x'}),
            ('PutObjectAcl', client.put_object_acl, {**latest, 'ACL': 'private'}),
            ('PutObjectVersionAcl', client.put_object_acl, {**version, 'ACL': 'private'}),
            ('ListMultipartUploadParts', client.list_parts, upload), ('AbortMultipartUpload', client.abort_multipart_upload, upload),
            ('DeleteObject', client.delete_object, {'Key': 'absent'}), ('DeleteObjectVersion', client.delete_object, version)):
        check(made, action, call, **arguments)


def actions_of_buckets():
    made, client = bucket(), other()
    for action, call, arguments in (
            ('ListBucketMultipartUploads', client.list_multipart_uploads, {}), ('ListBucket', client.list_objects, {}),
            ('ListBucket', client.list_objects_v2, {}), ('ListBucket', client.head_bucket, {}),
            ('ListBucketVersions', client.list_object_versions, {}), ('GetBucketLocation', client.get_bucket_location, {}),
            ('GetBucketAcl', client.get_bucket_acl, {}), ('PutBucketAcl', client.put_bucket_acl, {'ACL': 'private'}),
            ('GetBucketTagging', client.get_bucket_tagging, {}), ('PutBucketTagging', client.put_bucket_tagging, {'Tagging': TAGS}),
            ('PutBucketTagging', client.delete_bucket_tagging, {}), ('GetBucketCORS', client.get_bucket_cors, {}),
            ('PutBucketCORS', client.delete_bucket_cors, {}), ('GetLifecycleConfiguration', client.get_bucket_lifecycle_configuration, {}),
            ('PutLifecycleConfiguration', client.delete_bucket_lifecycle, {}), ('GetBucketVersioning', client.get_bucket_versioning, {}),
            ('PutBucketVersioning', client.put_bucket_versioning, {'VersioningConfiguration': {'Status': 'Enabled'}}),
            ('GetEncryptionConfiguration', client.get_bucket_encryption, {}), ('PutEncryptionConfiguration', client.delete_bucket_encryption, {}),
            ('GetBucketPublicAccessBlock', client.get_public_access_block, {}),
            ('PutBucketPublicAccessBlock', client.delete_public_access_block, {}),
            ('GetBucketOwnershipControls', client.get_bucket_ownership_controls, {}),
            ('PutBucketOwnershipControls', client.delete_bucket_ownership_controls, {}), ('GetBucketPolicy', client.get_bucket_policy, {}),
            ('GetBucketPolicyStatus', client.get_bucket_policy_status, {}), ('GetBucketLogging', client.get_bucket_logging, {}),
            ('PutBucketLogging', client.put_bucket_logging, {'BucketLoggingStatus': {}}),
            ('GetBucketNotification', client.get_bucket_notification_configuration, {}),
            ('GetBucketRequestPayment', client.get_bucket_request_payment, {}),
            ('GetBucketObjectLockConfiguration', client.get_object_lock_configuration, {}), ('GetBucketWebsite', client.get_bucket_website, {}),
            ('GetReplicationConfiguration', client.get_bucket_replication, {})):
        check(made, action, call, **arguments)


def names_of_callers():
    made = bucket()
    for principal, allowed in (
            ({'AWS': 'arn:aws:iam::000000000000:user/other'}, True), ({'AWS': 'arn:aws:iam::%s:user/other' % OTHER_ID}, True),
            ({'AWS': 'arn:aws:iam::%s:root' % OTHER_ID}, True), ({'AWS': 'arn:aws:iam:::user/other'}, True),
            ({'AWS': 'arn:aws:iam:::user/' + OTHER_ID}, True), ({'AWS': OTHER_ID}, True), ({'CanonicalUser': OTHER_ID}, True),
            ({'AWS': ['arn:aws:iam:::user/nobody', OTHER_ID]}, True), ({'AWS': 'arn:aws:iam::main-account:root'}, False),
            ({'AWS': 'arn:aws:iam:::user/main'}, False)):
        rule(made, statement(made, 'Allow', 's3:ListBucket', principal))
        same((principal, refusal(other().list_objects, Bucket=made)[0] == 200), (principal, allowed))


CASES = [actions_of_objects, actions_of_buckets, names_of_callers]
