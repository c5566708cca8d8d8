"""A server with users, two accounts and an identity provider, plus request helpers."""
import itertools
import json
import time

import boto3
import botocore
from botocore.config import Config
from botocore.exceptions import ClientError

from issuer import Issuer

BEHAVIOURS = {}
PATH = '/testing/'


def holds(*names):
    """Marks a check as covering the named Ceph tests."""
    def add(check):
        for name in names:
            BEHAVIOURS[name] = check
        return check
    return add


def each(variants):
    """Parameterized variant, for tests that differ in one value."""
    def add(check):
        for name, value in variants.items():
            BEHAVIOURS[name] = lambda world, value=value: check(world, value)
        return check
    return add


def statement(effect, actions, resources, **more):
    return {'Effect': effect, 'Action': actions, 'Resource': resources, **more}


def policy(*statements):
    return json.dumps({'Version': '2012-10-17', 'Statement': list(statements)})


def trust(principal, kind='AWS', actions='sts:AssumeRole', **condition):
    more = {'Condition': condition} if condition else {}
    return policy({'Effect': 'Allow', 'Principal': {kind: principal}, 'Action': actions, **more})


EVERYTHING = policy(statement('Allow', '*', '*'))
ALL_OF_S3 = policy(statement('Allow', 's3:*', '*'))


def refused(expected, call, **arguments):
    """Runs a call that must fail with this code or status."""
    try:
        call(**arguments)
    except ClientError as error:
        got = (error.response['Error'].get('Code'), error.response['ResponseMetadata']['HTTPStatusCode'])
        assert expected in got, 'expected %s, got %s: %s' % (expected, got, error)
        return
    raise AssertionError('expected %s, but it succeeded' % expected)


def eventually(call, **arguments):
    """Waits a few seconds at most, where the original tests also wait."""
    for rest in range(20, -1, -1):
        try:
            return call(**arguments)
        except ClientError:
            if not rest:
                raise
            time.sleep(0.1)


class World:
    def __init__(self, url, keys):
        """keys: access key and secret of the users iam, main, alt, root and other."""
        self.url = url
        self.keys = keys
        self.issuer = Issuer()
        self.numbers = itertools.count(int(time.time() * 10) % 10**7)
        self.clients = {}
        # A user who may create buckets has full access to them.
        own = self.iam('main').create_policy(PolicyName='own-buckets', PolicyDocument=policy(statement('Allow', 's3:CreateBucket', '*')))
        self.iam('main').attach_user_policy(UserName='alt', PolicyArn=own['Policy']['Arn'])

    def client(self, service, who):
        """who: one of the users, or a CreateAccessKey or AssumeRole response."""
        known = isinstance(who, str)
        if known and (service, who) in self.clients:
            return self.clients[service, who]
        key = self.keys[who] if known else (who['AccessKeyId'], who['SecretAccessKey'])
        made = boto3.client(
            service, endpoint_url=self.url, region_name='us-east-1', aws_access_key_id=key[0], aws_secret_access_key=key[1],
            aws_session_token=None if known else who.get('SessionToken'),
            config=Config(retries={'total_max_attempts': 1}, s3={'addressing_style': 'path'}))
        if known:
            self.clients[service, who] = made
        return made

    def s3(self, who):
        return self.client('s3', who)

    def iam(self, who):
        return self.client('iam', who)

    def name(self, word='x'):
        return '%s-%d' % (word, next(self.numbers))

    def bucket(self, who, **arguments):
        name = self.name('bucket')
        self.s3(who).create_bucket(Bucket=name, **arguments)
        return name

    def user(self, who, name=None):
        """Creates a user under the path and returns its record and an access key."""
        name = name or self.name('User')
        made = self.iam(who).create_user(UserName=name, Path=PATH)['User']
        return made, self.iam(who).create_access_key(UserName=name)['AccessKey']

    def role(self, who, trusted, document=None, **more):
        """Creates a role, with an inline policy if a document is given, and returns its record."""
        made = self.iam(who).create_role(RoleName=self.name('Role'), AssumeRolePolicyDocument=trusted, **more)['Role']
        if document:
            self.iam(who).put_role_policy(RoleName=made['RoleName'], PolicyName='own', PolicyDocument=document)
        return made

    def assume(self, who, role, **more):
        return self.client('sts', who).assume_role(RoleArn=role['Arn'], RoleSessionName='session', **more)['Credentials']

    def sign_on(self, role, token, **more):
        sts = boto3.client('sts', endpoint_url=self.url, region_name='us-east-1', config=Config(signature_version=botocore.UNSIGNED))
        return sts.assume_role_with_web_identity(
            RoleArn=role['Arn'], RoleSessionName='session', WebIdentityToken=token, **more)['Credentials']
