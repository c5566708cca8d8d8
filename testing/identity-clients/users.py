"""Inline user policies, attached by a caller outside any account."""
from world import ALL_OF_S3, EVERYTHING, holds, policy, refused, statement


def arn(bucket):
    return 'arn:aws:s3:::' + bucket


class Own:
    """Temporary policies for the user alt."""

    def __init__(self, world, **documents):
        self.iam, self.documents = world.iam('iam'), documents

    def __enter__(self):
        for name, document in self.documents.items():
            self.iam.put_user_policy(UserName='alt', PolicyName=name, PolicyDocument=document)
        return self.iam

    def __exit__(self, *_):
        for name in self.iam.list_user_policies(UserName='alt')['PolicyNames']:
            self.iam.delete_user_policy(UserName='alt', PolicyName=name)


@holds('test_put_user_policy', 'test_delete_user_policy', 'test_put_existing_user_policy', 'test_list_user_policy',
       'test_get_user_policy', 'test_get_user_policy_from_multiple_policies', 'test_delete_user_policy_from_multiple_policies')
def policies_are_kept_by_name(world):
    with Own(world, one=EVERYTHING, two=EVERYTHING, three=EVERYTHING) as iam:
        iam.put_user_policy(UserName='alt', PolicyName='one', PolicyDocument=EVERYTHING)
        assert iam.list_user_policies(UserName='alt')['PolicyNames'] == ['one', 'three', 'two']
        for name in ('one', 'two'):
            iam.delete_user_policy(UserName='alt', PolicyName=name)
        assert iam.get_user_policy(UserName='alt', PolicyName='three')['PolicyDocument']['Statement'][0]['Action'] == '*'


@holds('test_put_user_policy_invalid_user', 'test_list_user_policy_invalid_user', 'test_get_user_policy_invalid_user',
       'test_delete_user_policy_invalid_user', 'test_get_user_policy_invalid_policy_name', 'test_get_deleted_user_policy',
       'test_delete_user_policy_invalid_policy_name')
def what_is_not_there_is_said(world):
    with Own(world, one=EVERYTHING) as iam:
        refused(404, iam.list_user_policies, UserName='nobody-here')
        refused(404, iam.put_user_policy, UserName='nobody-here', PolicyName='one', PolicyDocument=EVERYTHING)
        for user, name in (('nobody-here', 'one'), ('alt', 'other')):
            refused(404, iam.get_user_policy, UserName=user, PolicyName=name)
            refused(404, iam.delete_user_policy, UserName=user, PolicyName=name)
        iam.delete_user_policy(UserName='alt', PolicyName='one')
        refused(404, iam.get_user_policy, UserName='alt', PolicyName='one')


@holds('test_put_user_policy_parameter_limit')
def names_have_a_limit(world):
    refused(400, world.iam('iam').put_user_policy, UserName='alt', PolicyName='n' * 150,
            PolicyDocument=policy(*[statement('Allow', '*', '*')] * 1000))


@holds('test_put_user_policy_invalid_element')
def documents_are_checked(world):
    same = statement('Allow', '*', '*', Sid='a')
    for wrong in (EVERYTHING.replace('2012', '2010'), '{"Version": "2012-10-17"}', policy(same, same),
                  policy(statement('Allow', '*', '*', Principal='arn:aws:iam:::x'))):
        refused(400, world.iam('iam').put_user_policy, UserName='alt', PolicyName='one', PolicyDocument=wrong)


@holds('test_allow_bucket_actions_in_user_policy')
def a_bucket_of_another_user(world):
    bucket = world.bucket('iam')
    world.s3('iam').put_object(Bucket=bucket, Key='k', Body=b'x')
    with Own(world, one=policy(statement('Allow', ['s3:ListBucket', 's3:DeleteBucket'], arn(bucket)))):
        assert [each['Key'] for each in world.s3('alt').list_objects(Bucket=bucket)['Contents']] == ['k']
        world.s3('iam').delete_object(Bucket=bucket, Key='k')
        world.s3('alt').delete_bucket(Bucket=bucket)
    assert bucket not in [each['Name'] for each in world.s3('iam').list_buckets()['Buckets']]


@holds('test_deny_bucket_actions_in_user_policy')
def an_own_bucket_with_a_denial(world):
    bucket = world.bucket('alt')
    with Own(world, one=policy(statement('Deny', ['s3:ListAllMyBuckets', 's3:DeleteBucket'], arn('*')))):
        refused('AccessDenied', world.s3('alt').list_buckets)
        refused('AccessDenied', world.s3('alt').delete_bucket, Bucket=bucket)
    world.s3('alt').delete_bucket(Bucket=bucket)


@holds('test_allow_object_actions_in_user_policy')
def objects_in_a_bucket_of_another_user(world):
    bucket, alt = world.bucket('iam'), world.s3('alt')
    with Own(world, one=policy(statement('Allow', ['s3:PutObject', 's3:GetObject', 's3:DeleteObject'], arn(bucket) + '/*'))):
        alt.put_object(Bucket=bucket, Key='k', Body=b'x')
        assert alt.get_object(Bucket=bucket, Key='k')['Body'].read() == b'x'
        alt.delete_object(Bucket=bucket, Key='k')
        refused('NoSuchKey', world.s3('iam').get_object, Bucket=bucket, Key='k')
        world.s3('iam').delete_bucket(Bucket=bucket)


@holds('test_deny_object_actions_in_user_policy')
def own_objects_with_a_denial(world):
    bucket, alt = world.bucket('alt'), world.s3('alt')
    alt.put_object(Bucket=bucket, Key='k', Body=b'x')
    with Own(world, one=policy(statement('Deny', ['s3:PutObject', 's3:GetObject', 's3:DeleteObject'], arn(bucket) + '/*'),
                               statement('Allow', 's3:DeleteBucket', arn(bucket)))):
        for call in (alt.put_object, alt.get_object, alt.delete_object):
            refused('AccessDenied', call, Bucket=bucket, Key='k')


def upload(client, bucket):
    made = client.create_multipart_upload(Bucket=bucket, Key='big')['UploadId']
    client.upload_part(Bucket=bucket, Key='big', UploadId=made, PartNumber=1, Body=b'x' * (5 << 20))
    return made


@holds('test_allow_multipart_actions_in_user_policy')
def uploads_of_another_user(world):
    bucket, alt = world.bucket('iam'), world.s3('alt')
    with Own(world, one=policy(statement('Allow', ['s3:ListBucketMultipartUploads', 's3:AbortMultipartUpload'], arn('*')))):
        begun = upload(world.s3('iam'), bucket)
        alt.list_multipart_uploads(Bucket=bucket)
        alt.abort_multipart_upload(Bucket=bucket, Key='big', UploadId=begun)
        world.s3('iam').delete_bucket(Bucket=bucket)


@holds('test_deny_multipart_actions_in_user_policy')
def own_uploads_with_a_denial(world):
    bucket, alt = world.bucket('alt'), world.s3('alt')
    with Own(world, one=policy(statement('Deny', ['s3:ListBucketMultipartUploads', 's3:AbortMultipartUpload'], arn('*')))):
        begun = upload(alt, bucket)
        refused('AccessDenied', alt.list_multipart_uploads, Bucket=bucket)
        refused('AccessDenied', alt.abort_multipart_upload, Bucket=bucket, Key='big', UploadId=begun)
        alt.delete_bucket(Bucket=bucket)


TAGS = {'TagSet': [{'Key': 'Hello', 'Value': 'World'}]}


@holds('test_allow_tagging_actions_in_user_policy')
def tags_in_a_bucket_of_another_user(world):
    bucket, alt = world.bucket('iam'), world.s3('alt')
    with Own(world, one=policy(statement('Allow', ['s3:PutBucketTagging', 's3:GetBucketTagging', 's3:PutObjectTagging',
                                                   's3:GetObjectTagging'], arn('*')))):
        alt.put_bucket_tagging(Bucket=bucket, Tagging=TAGS)
        assert alt.get_bucket_tagging(Bucket=bucket)['TagSet'] == TAGS['TagSet']
        world.s3('iam').put_object(Bucket=bucket, Key='k', Body=b'x')
        alt.put_object_tagging(Bucket=bucket, Key='k', Tagging=TAGS)
        assert alt.get_object_tagging(Bucket=bucket, Key='k')['TagSet'] == TAGS['TagSet']


@holds('test_deny_tagging_actions_in_user_policy')
def own_tags_with_a_denial(world):
    bucket, alt = world.bucket('alt'), world.s3('alt')
    with Own(world, one=policy(statement('Deny', ['s3:PutBucketTagging', 's3:GetBucketTagging', 's3:PutObjectTagging',
                                                  's3:DeleteObjectTagging'], arn('*')))):
        refused('AccessDenied', alt.put_bucket_tagging, Bucket=bucket, Tagging=TAGS)
        refused('AccessDenied', alt.get_bucket_tagging, Bucket=bucket)
        alt.put_object(Bucket=bucket, Key='k', Body=b'x')
        refused('AccessDenied', alt.put_object_tagging, Bucket=bucket, Key='k', Tagging=TAGS)
        refused('AccessDenied', alt.delete_object_tagging, Bucket=bucket, Key='k')
        alt.delete_object(Bucket=bucket, Key='k')
        alt.delete_bucket(Bucket=bucket)


@holds('test_verify_conflicting_user_policy_statements', 'test_verify_conflicting_user_policies')
def a_denial_comes_first(world):
    bucket, alt = world.bucket('alt'), world.s3('alt')
    allowing, denying = (statement(effect, 's3:ListBucket', arn(bucket)) for effect in ('Allow', 'Deny'))
    with Own(world, one=policy(allowing, denying)):
        refused('AccessDenied', alt.list_objects, Bucket=bucket)
    with Own(world, one=policy(allowing), two=policy(denying)):
        refused('AccessDenied', alt.list_objects, Bucket=bucket)


@holds('test_verify_allow_iam_actions')
def a_user_that_manages_itself(world):
    actions = ['iam:%sUserPolicy' % verb for verb in ('Put', 'Get', 'Delete')] + ['iam:ListUserPolicies']
    with Own(world, one=policy(statement('Allow', actions, 'arn:aws:iam:::user/alt'))):
        own = world.iam('alt')
        own.get_user_policy(UserName='alt', PolicyName='one')
        own.list_user_policies(UserName='alt')
        own.delete_user_policy(UserName='alt', PolicyName='one')
