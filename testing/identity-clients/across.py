"""Cross-account access: both accounts must allow it."""
from world import ALL_OF_S3, each, eventually, holds, policy, refused, statement, trust


def open_by_policy(principal):
    def allow(world, bucket, user):
        world.s3('root').put_bucket_policy(Bucket=bucket, Policy=policy(
            statement('Allow', 's3:ListBucket', 'arn:aws:s3:::' + bucket, Principal={'AWS': principal(world, user)})))
    return allow


def open_by_list(grantee):
    return lambda world, bucket, user: world.s3('root').put_bucket_acl(Bucket=bucket, GrantRead=grantee(world, user))


def number(world, _):
    return world.client('sts', 'other').get_caller_identity()['Account']


def account_arn(world, user):
    return 'arn:aws:iam::%s:root' % number(world, user)


BY = {
    'user_arn': open_by_policy(lambda _, user: user['Arn']), 'account_arn': open_by_policy(account_arn),
    'account_id': open_by_policy(number), 'user_id': open_by_list(lambda _, user: 'id=' + user['UserId']),
    'canonical_id': open_by_list(lambda *both: 'id=' + number(*both)),
    'account_email': open_by_list(lambda *_: 'emailAddress=other@example.com')}


def variants():
    for way in ('user_arn', 'account_arn', 'account_id'):
        yield 'test_cross_account_user_bucket_policy_allow_' + way, (way, True)
        yield 'test_cross_account_bucket_user_policy_allow_' + way, (way, False)
    for way in ('user_id', 'canonical_id', 'account_email'):
        yield 'test_cross_account_user_policy_bucket_acl_grant_' + way, (way, True)
        yield 'test_cross_account_bucket_acl_user_policy_grant_' + way, (way, False)


@each(dict(variants()))
def neither_side_is_enough(world, variant):
    way, is_user_first = variant
    user, key = world.user('other')
    bucket = world.bucket('root')

    def allow_user():
        world.iam('other').put_user_policy(UserName=user['UserName'], PolicyName='all', PolicyDocument=ALL_OF_S3)

    def allow_bucket():
        BY[way](world, bucket, user)

    first, second = (allow_user, allow_bucket) if is_user_first else (allow_bucket, allow_user)
    first()
    refused('AccessDenied', world.s3(key).list_objects, Bucket=bucket)
    second()
    eventually(world.s3(key).list_objects, Bucket=bucket)


@each({'test_cross_account_root_bucket_policy_allow_account_arn': 'account_arn',
       'test_cross_account_root_bucket_policy_allow_account_id': 'account_id',
       'test_cross_account_root_bucket_acl_grant_canonical_id': 'canonical_id',
       'test_cross_account_root_bucket_acl_grant_account_email': 'account_email'})
def root_users_of_others_are_strangers(world, way):
    bucket = world.bucket('root')
    refused('AccessDenied', world.s3('other').list_objects, Bucket=bucket)
    BY[way](world, bucket, None)
    eventually(world.s3('other').list_objects, Bucket=bucket)


def session(world):
    """A role session in one account for a user of the other."""
    user, key = world.user('other')
    role = world.role('root', trust(user['Arn']))
    return role, world.assume(key, role)


def allow(world, role, *actions):
    world.iam('root').put_role_policy(RoleName=role['RoleName'], PolicyName='own',
                                      PolicyDocument=policy(statement('Allow', list(actions), '*')))


@holds('test_same_account_role_policy_allow')
def a_role_in_the_account_of_the_bucket(world):
    bucket = world.bucket('root')
    role, keys = session(world)
    refused('AccessDenied', world.s3(keys).list_objects, Bucket=bucket)
    allow(world, role, 's3:ListBucket')
    eventually(world.s3(keys).list_objects, Bucket=bucket)


@holds('test_cross_account_role_policy_allow')
def a_role_in_another_account_than_the_bucket(world):
    bucket = world.bucket('other')
    role, keys = session(world)
    refused('AccessDenied', world.s3(keys).list_objects, Bucket=bucket)
    allow(world, role, 's3:ListBucket')
    refused('AccessDenied', world.s3(keys).list_objects, Bucket=bucket)
    world.s3('other').put_bucket_policy(Bucket=bucket, Policy=policy(statement(
        'Allow', 's3:ListBucket', 'arn:aws:s3:::' + bucket, Principal={'AWS': world.iam('root').get_user()['User']['Arn']})))
    eventually(world.s3(keys).list_objects, Bucket=bucket)


@holds('test_account_role_policy_allow_create_bucket')
def what_a_role_makes_is_of_its_account(world):
    role, keys = session(world)
    bucket = {'Bucket': world.name('bucket'), 'ObjectOwnership': 'ObjectWriter', 'ACL': 'private'}
    refused('AccessDenied', world.s3(keys).create_bucket, **bucket)
    allow(world, role, 's3:CreateBucket', 's3:PutBucketAcl')
    eventually(world.s3(keys).create_bucket, **bucket)
    found = world.s3('root').get_bucket_acl(Bucket=bucket['Bucket'])
    account = world.client('sts', 'root').get_caller_identity()['Account']
    assert found['Owner']['ID'] == found['Grants'][0]['Grantee']['ID'] == account


@holds('test_account_role_policy_allow_get_role')
def a_role_that_reads_itself(world):
    role, keys = session(world)
    refused('AccessDenied', world.iam(keys).get_role, RoleName=role['RoleName'])
    allow(world, role, 'iam:GetRole')
    eventually(world.iam(keys).get_role, RoleName=role['RoleName'])
