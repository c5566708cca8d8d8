"""Tests how an account's root user manages users, groups, roles and identity providers."""
import datetime
import json

from world import ALL_OF_S3, PATH, each, eventually, holds, policy, refused, statement, trust

FULL, READ_ONLY = ('arn:aws:iam::aws:policy/AmazonS3%sAccess' % kind for kind in ('Full', 'ReadOnly'))
EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.timezone.utc)
ANYBODY = trust('*')


class Kind:
    """Users, groups and roles have the same calls, with other names."""

    def __init__(self, word, **more):
        self.word, self.more = word, more

    def __call__(self, world, verb, name=None, **more):
        arguments = {self.word + 'Name': name} if name else {}
        return getattr(world.iam('root'), verb.replace('*', self.word.lower()))(**arguments, **more)

    def create(self, world, name, path=PATH):
        return self(world, 'create_*', name, Path=path, **self.more)[self.word]

    def names(self, world, prefix, **more):
        pages = world.iam('root').get_paginator('list_%ss' % self.word.lower()).paginate(PathPrefix=prefix, **more)
        return [record[self.word + 'Name'] for page in pages for record in page[self.word + 's']]


USER, GROUP, ROLE = Kind('User'), Kind('Group'), Kind('Role', AssumeRolePolicyDocument=ANYBODY)


@each({'test_account_user_create': USER, 'test_account_group_create': GROUP, 'test_account_role_create': ROLE})
def what_is_made(world, kind):
    name, path = world.name('Made'), PATH + 'sub/'
    made = kind.create(world, name, path)
    assert made['Path'] == path and made[kind.word + 'Name'] == name and made[kind.word + 'Id'] and made['CreateDate'] > EPOCH
    assert made['Arn'].startswith('arn:aws:iam:') and made['Arn'].endswith(':%s%s%s' % (kind.word.lower(), path, name))
    refused('EntityAlreadyExists', kind.create, world=world, name=name)
    assert kind(world, 'get_*', name)[kind.word]['Arn'] == made['Arn']
    kind(world, 'delete_*', name)
    refused('NoSuchEntity', kind, world=world, verb='get_*', name=name)
    if kind is ROLE:
        assert json.dumps(made['AssumeRolePolicyDocument']) == ANYBODY
        kind(world, 'create_*', name, Description='a text', MaxSessionDuration=43200, AssumeRolePolicyDocument=ANYBODY)
        found = kind(world, 'get_*', name)['Role']
        assert (found['Description'], found['MaxSessionDuration']) == ('a text', 43200)


@each({'test_account_user_case_insensitive_name': USER, 'test_account_group_case_insensitive_name': GROUP,
       'test_account_role_case_insensitive_name': ROLE})
def names_in_any_case(world, kind):
    name = world.name('Name')
    made = kind.create(world, name)
    refused('EntityAlreadyExists', kind.create, world=world, name=name.lower())
    assert kind(world, 'get_*', name.lower())[kind.word][kind.word + 'Id'] == made[kind.word + 'Id']
    kind(world, 'delete_*', name.lower())
    refused('NoSuchEntity', kind, world=world, verb='get_*', name=name)


@each({'test_account_user_delete': USER, 'test_account_role_delete': ROLE})
def ids_do_not_come_back(world, kind):
    name = world.name('gone')
    refused('NoSuchEntity', kind, world=world, verb='delete_*', name=name)
    first = kind.create(world, name)
    kind(world, 'delete_*', name)
    second = kind.create(world, name)
    assert first[kind.word + 'Id'] != second[kind.word + 'Id'] and first['CreateDate'] <= second['CreateDate']


@each({'test_account_user_list': USER, 'test_account_group_list': GROUP, 'test_account_role_list': ROLE})
def lists_are_sorted_in_any_case(world, kind):
    path = PATH + world.name() + '/'
    assert kind.names(world, path) == []
    names = [world.name(word) for word in ('aa', 'Ab', 'ac', 'Ad')]
    for number, name in enumerate(reversed(names)):
        kind.create(world, name, path + 'wxyz'[number] + '/')
    assert kind.names(world, path) == kind.names(world, path, PaginationConfig={'PageSize': 1}) == names


@each({'test_account_user_list_path_prefix': USER, 'test_account_role_list_path_prefix': ROLE})
def lists_below_a_path(world, kind):
    path = PATH + world.name() + '/'
    names = [world.name(word) for word in 'abcd']
    for name, below in zip(names, ('', '', 'a/', 'a/x/')):
        kind.create(world, name, path + below)
    for below, expected in (('', names), ('a', names[2:]), ('a/x', names[3:]), ('a/x/d', [])):
        for more in ({}, {'PaginationConfig': {'PageSize': 1}}):
            assert kind.names(world, path + below, **more) == expected


@holds('test_account_user_update_name', 'test_account_user_update_path')
def users_move(world):
    iam, path = world.iam('root'), PATH + world.name() + '/'
    old, new, other = (world.name(word) for word in 'azb')
    refused('NoSuchEntity', iam.update_user, UserName=old, NewUserName=new)
    made = USER.create(world, old, path)
    USER.create(world, other, path + 'm/')
    iam.update_user(UserName=old, NewUserName=new)
    refused('NoSuchEntity', iam.get_user, UserName=old)
    iam.update_user(UserName=new, NewPath=path + 'z/')
    found = iam.get_user(UserName=new)['User']
    assert found['UserId'] == made['UserId'] and found['Path'] == path + 'z/' and found['Arn'].endswith(':user%sz/%s' % (path, new))
    assert USER.names(world, path) == [other, new]


def a_user(world):
    return {'UserName': USER.create(world, world.name('keys'))['UserName']}


@each({'test_account_user_access_key_create': a_user, 'test_account_user_access_key_update': a_user,
       'test_account_user_access_key_delete': a_user, 'test_account_user_access_key_list': a_user,
       'test_account_current_user_access_key_create': lambda world: {}, 'test_account_current_user_access_key_update': lambda world: {},
       'test_account_current_user_access_key_delete': lambda world: {}})
def keys_of_a_user_or_of_the_caller(world, whose):
    iam, user = world.iam('root'), whose(world)
    missing = {'UserName': 'nobody-here'} if user else {}
    refused('NoSuchEntity', iam.update_access_key, AccessKeyId='abcdefghijklmnopqrst', Status='Active', **missing)
    refused('NoSuchEntity', iam.delete_access_key, AccessKeyId='abcdefghijklmnopqrst', **user)
    if user:
        refused('NoSuchEntity', iam.create_access_key, **missing)
        refused('NoSuchEntity', iam.list_access_keys, **missing)
    made = iam.create_access_key(**user)['AccessKey']
    key = {'AccessKeyId': made['AccessKeyId'], **user}
    try:
        assert made['SecretAccessKey'] and made['Status'] == 'Active' and made['CreateDate'] > EPOCH
        assert made.get('UserName') == user.get('UserName')
        iam.update_access_key(Status='Active', **key)
        iam.update_access_key(Status='Inactive', **key)
        listed = {found['AccessKeyId']: found for found in iam.list_access_keys(**user)['AccessKeyMetadata']}
        found = listed[made['AccessKeyId']]
        assert found['Status'] == 'Inactive' and found['CreateDate'] == made['CreateDate']
        if user:
            iam.create_access_key(**user)
            pages = list(iam.get_paginator('list_access_keys').paginate(**user, PaginationConfig={'PageSize': 1}))
            assert sum(len(page['AccessKeyMetadata']) for page in pages) == 2
    finally:
        iam.delete_access_key(**key)
    refused('NoSuchEntity', iam.delete_access_key, **key)
    assert made['AccessKeyId'] not in [found['AccessKeyId'] for found in iam.list_access_keys(**user)['AccessKeyMetadata']]


@holds('test_account_user_bucket_policy_allow')
def a_user_whom_a_bucket_lets_in(world):
    user, key = world.user('root')
    bucket = world.bucket('root')
    refused('AccessDenied', world.s3(key).list_objects, Bucket=bucket)
    world.s3('root').put_bucket_policy(Bucket=bucket, Policy=policy(
        statement('Allow', 's3:ListBucket', 'arn:aws:s3:::' + bucket, Principal={'AWS': user['Arn']})))
    eventually(world.s3(key).list_objects, Bucket=bucket)


@each({'test_account_user_policy': USER, 'test_account_inline_group_policy': GROUP, 'test_account_role_policy': ROLE})
def policies_of_one_alone(world, kind):
    name = world.name('holder')
    first, second = (policy(statement(effect, 's3:ListBucket', 'arn:aws:s3:::b')) for effect in ('Deny', 'Allow'))

    def missing():
        for verb in ('get_*_policy', 'delete_*_policy'):
            refused('NoSuchEntity', kind, world=world, verb=verb, name=name, PolicyName='own')

    missing()
    refused('NoSuchEntity', kind, world=world, verb='put_*_policy', name=name, PolicyName='own', PolicyDocument=first)
    kind.create(world, name)
    missing()
    for document in (first, second):
        kind(world, 'put_*_policy', name, PolicyName='own', PolicyDocument=document)
        found = kind(world, 'get_*_policy', name, PolicyName='own')
        assert json.dumps(found['PolicyDocument']) == document and found[kind.word + 'Name'] == name
    kind(world, 'put_*_policy', name, PolicyName='another', PolicyDocument=first)
    assert kind(world, 'list_*_policies', name)['PolicyNames'] == ['another', 'own']
    refused('DeleteConflict', kind, world=world, verb='delete_*', name=name)
    for each_name in ('own', 'another'):
        kind(world, 'delete_*_policy', name, PolicyName=each_name)
    missing()
    assert kind(world, 'list_*_policies', name)['PolicyNames'] == []


@each({'test_account_user_policy_managed': USER, 'test_account_managed_group_policy': GROUP, 'test_account_role_policy_managed': ROLE})
def policies_that_are_attached(world, kind):
    name = world.name('holder')

    def attached():
        return [(found['PolicyName'], found['PolicyArn']) for found in kind(world, 'list_attached_*_policies', name)['AttachedPolicies']]

    for verb in ('attach_*_policy', 'detach_*_policy'):
        refused('NoSuchEntity', kind, world=world, verb=verb, name=name, PolicyArn=FULL)
    refused('NoSuchEntity', kind, world=world, verb='list_attached_*_policies', name=name)
    kind.create(world, name)
    refused('NoSuchEntity', kind, world=world, verb='detach_*_policy', name=name, PolicyArn=FULL)
    for arn in (FULL, FULL, READ_ONLY):
        kind(world, 'attach_*_policy', name, PolicyArn=arn)
    assert sorted(attached()) == [('AmazonS3FullAccess', FULL), ('AmazonS3ReadOnlyAccess', READ_ONLY)]
    kind(world, 'detach_*_policy', name, PolicyArn=READ_ONLY)
    refused('NoSuchEntity', kind, world=world, verb='detach_*_policy', name=name, PolicyArn=READ_ONLY)
    assert attached() == [('AmazonS3FullAccess', FULL)]
    refused('DeleteConflict', kind, world=world, verb='delete_*', name=name)


def by_user(world, user):
    world.iam('root').put_user_policy(UserName=user, PolicyName='all', PolicyDocument=ALL_OF_S3)


def by_group(world, user):
    world.iam('root').put_group_policy(GroupName=user + '-g', PolicyName='all', PolicyDocument=ALL_OF_S3)


def by_managed_policy(world, user):
    world.iam('root').attach_group_policy(GroupName=user + '-g', PolicyArn=READ_ONLY)


@each({'test_account_user_policy_allow': by_user, 'test_account_inline_group_policy_allow': by_group,
       'test_account_managed_group_policy_allow': by_managed_policy})
def a_new_user_may_nothing_before(world, allow):
    user, key = world.user('root')
    GROUP.create(world, user['UserName'] + '-g')
    world.iam('root').add_user_to_group(GroupName=user['UserName'] + '-g', UserName=user['UserName'])
    refused('AccessDenied', world.s3(key).list_buckets)
    allow(world, user['UserName'])
    eventually(world.s3(key).list_buckets)


@holds('test_account_group_update')
def groups_move_with_their_members(world):
    iam, name, new, user = world.iam('root'), world.name('G'), world.name('New'), a_user(world)
    made = GROUP.create(world, name)
    iam.add_user_to_group(GroupName=name, **user)
    iam.update_group(GroupName=name, NewPath=PATH + 'new/', NewGroupName=new)
    found = iam.get_group(GroupName=new)
    assert found['Group']['GroupId'] == made['GroupId'] and found['Group']['Arn'].endswith(':group%snew/%s' % (PATH, new))
    assert [member['UserName'] for member in found['Users']] == [user['UserName']]
    [listed] = iam.list_groups_for_user(**user)['Groups']
    assert (listed['Path'], listed['GroupName'], listed['GroupId']) == (PATH + 'new/', new, made['GroupId'])


@holds('test_account_role_update')
def roles_change(world):
    iam, name = world.iam('root'), world.name('r')
    refused('NoSuchEntity', iam.update_role, RoleName=name)
    made = ROLE.create(world, name)
    iam.update_role(RoleName=name, Description='a text', MaxSessionDuration=43200)
    found = iam.get_role(RoleName=name)['Role']
    assert (found['RoleId'], found['Arn'], found['Description'], found['MaxSessionDuration']) == (
        made['RoleId'], made['Arn'], 'a text', 43200)


@holds('test_account_role_policy_allow')
def a_session_may_what_its_role_may(world):
    user, key = world.user('root')
    role = world.role('root', trust(user['Arn']))
    session = world.s3(world.assume(key, role))
    refused('AccessDenied', session.list_buckets)
    world.iam('root').put_role_policy(RoleName=role['RoleName'], PolicyName='own',
                                      PolicyDocument=policy(statement('Allow', 's3:ListAllMyBuckets', '*')))
    eventually(session.list_buckets)


@holds('test_account_oidc_provider', 'test_verify_add_new_client_id_to_oidc', 'test_verify_add_existing_client_id_to_oidc',
       'test_verify_remove_client_id_from_oidc', 'test_verify_update_thumbprintlist_of_oidc')
def identity_providers(world):
    iam, host = world.iam('root'), 'testing/%s.example.com' % world.name()
    arn = {'OpenIDConnectProviderArn': iam.create_open_id_connect_provider(
        Url='http://' + host, ClientIDList=['one'], ThumbprintList=['a' * 40])['OpenIDConnectProviderArn']}
    assert arn['OpenIDConnectProviderArn'].endswith(':oidc-provider/' + host)

    def listed():
        return arn['OpenIDConnectProviderArn'] in [found['Arn'] for found in iam.list_open_id_connect_providers()['OpenIDConnectProviderList']]

    assert listed()
    for client in ('two', 'two'):
        iam.add_client_id_to_open_id_connect_provider(ClientID=client, **arn)
    found = iam.get_open_id_connect_provider(**arn)
    assert (found['Url'], found['ClientIDList'], found['ThumbprintList']) == ('http://' + host, ['one', 'two'], ['a' * 40])
    iam.remove_client_id_from_open_id_connect_provider(ClientID='two', **arn)
    iam.update_open_id_connect_provider_thumbprint(ThumbprintList=['b' * 40], **arn)
    found = iam.get_open_id_connect_provider(**arn)
    assert (found['ClientIDList'], found['ThumbprintList']) == (['one'], ['b' * 40])
    iam.delete_open_id_connect_provider(**arn)
    assert not listed()
    refused('NoSuchEntity', iam.get_open_id_connect_provider, **arn)
    refused('NoSuchEntity', iam.delete_open_id_connect_provider, **arn)


SUMMARY = {'Users', 'Groups', 'UsersQuota', 'GroupsQuota', 'AccessKeysPerUserQuota'}


@holds('test_get_account_summary_root', 'test_get_account_summary_policy')
def summaries(world):
    assert SUMMARY <= set(world.iam('root').get_account_summary()['SummaryMap'])
    user, key = world.user('root')
    refused('AccessDenied', world.iam(key).get_account_summary)
    world.iam('root').put_user_policy(UserName=user['UserName'], PolicyName='own',
                                      PolicyDocument=policy(statement('Allow', 'iam:GetAccountSummary', '*')))
    assert SUMMARY <= set(eventually(world.iam(key).get_account_summary)['SummaryMap'])
