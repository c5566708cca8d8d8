"""Sessions for users, roles and web identities."""
import time

from world import EVERYTHING, each, holds, policy, refused, statement, trust

S3 = 'arn:aws:s3:::'
ALL = policy(statement('Allow', 's3:*', S3 + '*'))
LONG_SECONDS = 900


def make_and_delete(world, keys):
    bucket = world.name('bucket')
    world.s3(keys).create_bucket(Bucket=bucket)
    world.s3(keys).delete_bucket(Bucket=bucket)


@holds('test_get_session_token')
def only_with_a_session(world):
    without = {'Condition': {'BoolIfExists': {'sts:authentication': 'false'}}}
    world.iam('iam').put_user_policy(UserName='alt', PolicyName='own', PolicyDocument=policy(
        statement('Deny', 's3:*', ['*'], **without), statement('Allow', 'sts:GetSessionToken', '*', **without)))
    try:
        refused('AccessDenied', world.s3('alt').create_bucket, Bucket=world.name('bucket'))
        make_and_delete(world, world.client('sts', 'alt').get_session_token()['Credentials'])
    finally:
        world.iam('iam').delete_user_policy(UserName='alt', PolicyName='own')


def role_of_alt(world, document):
    role = world.role('iam', trust(['arn:aws:iam:::user/alt']), document)
    assert role['Arn'] == 'arn:aws:iam:::role/' + role['RoleName']
    return role


@holds('test_assume_role_allow')
def a_role_for_a_user(world):
    make_and_delete(world, world.assume('alt', role_of_alt(world, ALL)))


@holds('test_assume_role_deny')
def a_role_that_may_nothing(world):
    keys = world.assume('alt', role_of_alt(world, ALL.replace('Allow', 'Deny')))
    refused('AccessDenied', world.s3(keys).create_bucket, Bucket=world.name('bucket'))


@holds('test_assume_role_creds_expiry')
def sessions_end(world):
    keys = world.assume('alt', role_of_alt(world, ALL), DurationSeconds=LONG_SECONDS)
    time.sleep(LONG_SECONDS)
    refused('ExpiredToken', world.s3(keys).create_bucket, Bucket=world.name('bucket'))
    refused(400, world.s3(keys).create_bucket, Bucket=world.name('bucket'))


@each({'test_assume_role_deny_head_nonexistent': (403, ['s3:GetObject']),
       'test_assume_role_allow_head_nonexistent': (404, ['s3:GetObject', 's3:ListBucket'])})
def what_is_missing_is_told_to_who_may_list(world, variant):
    status, actions = variant
    bucket = world.bucket('main')
    keys = world.assume('alt', role_of_alt(world, policy(statement('Allow', actions, S3 + '*', Principal='*'))))
    refused(status, world.s3(keys).head_object, Bucket=bucket, Key='none')


@holds('test_get_caller_identity_root')
def the_root_user(world):
    found = world.client('sts', 'root').get_caller_identity()
    assert found['UserId'] == found['Account'] and found['Arn'] == 'arn:aws:iam::%s:root' % found['Account']


@holds('test_get_caller_identity_non_root_user', 'test_get_caller_identity_after_assume_role')
def others_of_the_account(world):
    account = world.client('sts', 'root').get_caller_identity()['Account']
    user, key = world.user('root')
    found = world.client('sts', key).get_caller_identity()
    assert (found['UserId'], found['Account'], found['Arn']) == (user['UserId'], account, user['Arn'])
    role = world.role('root', trust(user['Arn']), Path='/testing/')
    assumed = world.client('sts', key).assume_role(RoleArn=role['Arn'], RoleSessionName='MySession')
    found = world.client('sts', assumed['Credentials']).get_caller_identity()
    assert (found['UserId'], found['Account'], found['Arn']) == (
        role['RoleId'] + ':MySession', account, assumed['AssumedRoleUser']['Arn'])


class SignedOn:
    """Registers the identity provider without client ids, and a role for its users."""

    def __init__(self, world, document, actions='sts:AssumeRoleWithWebIdentity', condition=None, **more):
        self.world, self.iam = world, world.iam('iam')
        self.document, self.actions, self.more = document, actions, more
        self.condition = condition or {'StringEquals': {world.issuer.name + ':app_id': 'account'}}

    def __enter__(self):
        self.arn = self.iam.create_open_id_connect_provider(
            Url=self.world.issuer.url, ThumbprintList=['a' * 40])['OpenIDConnectProviderArn']
        role = self.world.role('iam', trust([self.arn], 'Federated', self.actions, **self.condition), self.document, **self.more)
        return lambda token, **more: self.world.s3(self.world.sign_on(role, token, **more))

    def __exit__(self, *_):
        self.iam.delete_open_id_connect_provider(OpenIDConnectProviderArn=self.arn)


@each({'test_assume_role_with_web_identity': ('app_id', 'account'), 'test_assume_role_with_web_identity_with_sub': ('sub', 'u-1'),
       'test_assume_role_with_web_identity_with_azp': ('azp', 'shop')})
def people_with_a_claim(world, claim):
    key = '%s:%s' % (world.issuer.name, claim[0])
    with SignedOn(world, ALL, condition={'StringEquals': {key: claim[1]}}) as sign_on:
        client, bucket = sign_on(world.issuer.token()), world.name('bucket')
        client.create_bucket(Bucket=bucket)
        client.delete_bucket(Bucket=bucket)


def inside(bucket, effect, *actions):
    return policy(statement(effect, ['s3:' + action for action in actions], [S3 + bucket, S3 + bucket + '/*']))


@holds('test_session_policy_check_on_different_buckets')
def a_role_and_a_session_for_two_buckets(world):
    first, second = world.name('bucket'), world.name('bucket')
    with SignedOn(world, inside(second, 'Allow', '*')) as sign_on:
        client = sign_on(world.issuer.token(), Policy=inside(first, 'Allow', 'GetObject', 'PutObject'))
        for bucket in (first, second):
            refused('AccessDenied', client.create_bucket, Bucket=bucket)
        refused('NoSuchBucket', client.put_object, Bucket=first, Key='k', Body=b'x')


@each({'test_session_policy_check_on_same_bucket': (EVERYTHING, ('Allow', 'GetObject', 'PutObject'), True),
       'test_session_policy_check_put_obj_denial': (EVERYTHING, ('Allow', 'GetObject'), False),
       'test_swapping_role_policy_and_session_policy': (('Allow', 'GetObject', 'PutObject'), EVERYTHING, True),
       'test_session_policy_check_different_op_permissions': (('Allow', 'PutObject'), ('Allow', 'GetObject'), False),
       'test_session_policy_check_with_deny_effect': (EVERYTHING.replace('Allow', 'Deny'), ('Allow', 'PutObject'), False),
       'test_session_policy_check_with_deny_on_same_op': (('Allow', 'PutObject'), ('Deny', 'PutObject'), False),
       'test_session_policy_no_bucket_role_policy': (None, ('Allow', 'PutObject', 'GetObject'), False)})
def both_policies_must_allow(world, variant):
    bucket = world.bucket('iam')
    of_role, of_session, is_allowed = [inside(bucket, *each) if isinstance(each, tuple) else each for each in variant]
    with SignedOn(world, of_role) as sign_on:
        client = sign_on(world.issuer.token(), Policy=of_session)
        if is_allowed:
            client.put_object(Bucket=bucket, Key='k', Body=b'x')
        else:
            refused('AccessDenied', client.put_object, Bucket=bucket, Key='k', Body=b'x')


def granted(world, bucket, effect, resource):
    """Sets a bucket policy for the most recently created role or its session."""
    role = 'Role-%d' % (next(world.numbers) - 1)
    world.s3('iam').put_bucket_policy(Bucket=bucket, Policy=policy(statement(
        effect, ['s3:GetObject', 's3:PutObject'], [S3 + bucket, S3 + bucket + '/*'], Principal={'AWS': resource % role})))


ROLE_ARN, SESSION_ARN = 'arn:aws:iam:::role/%s', 'arn:aws:iam:::assumed-role/%s/session'


@each({'test_session_policy_bucket_policy_role_arn': ROLE_ARN, 'test_session_policy_bucket_policy_session_arn': SESSION_ARN,
       'test_session_policy_copy_object': SESSION_ARN})
def a_bucket_lets_in_a_role_or_its_session(world, principal):
    bucket = world.bucket('iam')
    with SignedOn(world, EVERYTHING) as sign_on:
        granted(world, bucket, 'Allow', principal)
        client = sign_on(world.issuer.token(), Policy=inside(bucket, 'Allow', 'PutObject'))
        client.put_object(Bucket=bucket, Key='k', Body=b'x')
        if principal == ROLE_ARN:
            refused('AccessDenied', client.get_object, Bucket=bucket, Key='k')
        else:
            client.get_object(Bucket=bucket, Key='k')
            client.copy({'Bucket': bucket, 'Key': 'k'}, bucket, 'copy')
            client.get_object(Bucket=bucket, Key='copy')


@holds('test_session_policy_bucket_policy_deny')
def a_bucket_shuts_out_a_session(world):
    bucket = world.bucket('iam')
    with SignedOn(world, EVERYTHING) as sign_on:
        granted(world, bucket, 'Deny', SESSION_ARN)
        client = sign_on(world.issuer.token(), Policy=inside(bucket, 'Allow', 'PutObject'))
        refused('AccessDenied', client.put_object, Bucket=bucket, Key='k', Body=b'x')


def tagged(world, condition, trusted=None, **more):
    """Users with two departments, and a role with conditional permissions."""
    document = policy(statement('Allow', 's3:*', S3 + '*', **({'Condition': condition} if condition else {})))
    return SignedOn(world, document, ['sts:AssumeRoleWithWebIdentity', 'sts:TagSession'],
                    trusted or {'StringEquals': {'aws:RequestTag/Department': 'Engineering'}}, **more)


def departments(world):
    return world.issuer.token(**{'https://aws.amazon.com/tags': {'principal_tags': {'Department': ['Engineering', 'Marketing']}}})


OWN = 'aws:PrincipalTag/Department'


@each({'test_assume_role_with_web_identity_with_request_tag': (None, None, True),
       'test_assume_role_with_web_identity_with_principal_tag': ({'StringEquals': {OWN: 'Engineering'}}, None, True),
       'test_assume_role_with_web_identity_for_all_values': ({'ForAllValues:StringEquals': {OWN: ['Engineering', 'Marketing']}}, None, True),
       'test_assume_role_with_web_identity_for_all_values_deny': ({'ForAllValues:StringEquals': {OWN: ['Engineering']}}, None, False),
       'test_assume_role_with_web_identity_tag_keys_trust_policy': (
           {'ForAnyValue:StringEquals': {OWN: ['Engineering']}}, {'StringEquals': {'aws:TagKeys': 'Department'}}, True),
       'test_assume_role_with_web_identity_tag_keys_role_policy': ({'StringEquals': {'aws:TagKeys': ['Department']}}, None, True)})
def tags_of_people(world, variant):
    condition, trusted, is_allowed = variant
    with tagged(world, condition, trusted) as sign_on:
        client, bucket = sign_on(departments(world)), world.name('bucket')
        if is_allowed:
            client.create_bucket(Bucket=bucket)
            client.delete_bucket(Bucket=bucket)
        else:
            refused('AccessDenied', client.create_bucket, Bucket=bucket)


def tags(*values):
    return [{'Key': 'Department', 'Value': value} for value in values]


def tagged_bucket(world, *values):
    bucket = world.bucket('iam')
    if values:
        world.s3('iam').put_bucket_tagging(Bucket=bucket, Tagging={'TagSet': tags(*values)})
    return bucket


OF_RESOURCE = {'StringEquals': {'s3:ResourceTag/Department': ['Engineering']}}
SAME = {'StringEquals': {'s3:ResourceTag/Department': ['${aws:PrincipalTag/Department}']}}


@each({'test_assume_role_with_web_identity_resource_tag': (['Engineering', 'Marketing'], True),
       'test_assume_role_with_web_identity_resource_tag_deny': ([], False),
       'test_assume_role_with_web_identity_wrong_resource_tag_deny': (['Wrong'], False)})
def tags_of_buckets(world, variant):
    values, is_allowed = variant
    bucket = tagged_bucket(world, *values)
    with tagged(world, OF_RESOURCE) as sign_on:
        client = sign_on(departments(world))
        if is_allowed:
            client.put_object(Bucket=bucket, Key='k', Body=b'x')
        else:
            refused('AccessDenied', client.put_object, Bucket=bucket, Key='k', Body=b'x')


@holds('test_assume_role_with_web_identity_resource_tag_princ_tag')
def tags_of_objects_with_two_values(world):
    bucket = tagged_bucket(world, 'Engineering')
    with tagged(world, SAME) as sign_on:
        client = sign_on(departments(world))
        client.put_object(Bucket=bucket, Key='k', Body=b'x', Tagging='Department=Engineering&Department=Marketing')
        client.get_object(Bucket=bucket, Key='k')


@holds('test_assume_role_with_web_identity_resource_tag_copy_obj')
def copies_between_buckets_with_the_same_tag(world):
    first, second = tagged_bucket(world, 'Engineering'), tagged_bucket(world, 'Engineering')
    with tagged(world, SAME) as sign_on:
        client = sign_on(departments(world))
        client.put_object(Bucket=first, Key='k', Body=b'x', Tagging='Department=Engineering')
        for bucket, key in ((first, 'copy'), (second, 'k')):
            client.copy({'Bucket': first, 'Key': 'k'}, bucket, key)
            client.get_object(Bucket=bucket, Key=key)


@holds('test_assume_role_with_web_identity_role_resource_tag')
def tags_of_roles(world):
    bucket = tagged_bucket(world, 'Engineering', 'Marketing')
    trusted = {'StringEquals': {'iam:ResourceTag/Department': 'Engineering'}}
    with tagged(world, OF_RESOURCE, trusted, Tags=tags('Engineering', 'Marketing')) as sign_on:
        sign_on(departments(world)).put_object(Bucket=bucket, Key='k', Body=b'x')
