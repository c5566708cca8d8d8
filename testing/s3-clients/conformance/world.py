"""Shared fixtures: gateway clients, per-case buckets, and raw requests that no SDK would send."""
import hashlib
import http.client
import itertools
import os
import threading
import traceback
import urllib.parse

import boto3
import botocore.auth
import botocore.awsrequest
import botocore.client
import botocore.credentials
import botocore.exceptions

ENDPOINT = os.environ['S3_ENDPOINT']
MAIN = botocore.credentials.Credentials(os.environ['S3_MAIN_KEY'], os.environ['S3_MAIN_SECRET'])
# A user with no permissions.
OTHER = botocore.credentials.Credentials(os.environ['S3_OTHER_KEY'], os.environ['S3_OTHER_SECRET'])
OTHER_ID = os.environ['S3_OTHER_ID']
# A user that may only create its own buckets.
OWN = botocore.credentials.Credentials(os.environ['S3_OWN_KEY'], os.environ['S3_OWN_SECRET'])

_numbers = itertools.count()
_run = '%06x' % (os.getpid() & 0xffffff)
_local = threading.local()


def _client(credentials, **config):
    unsigned = {} if credentials else {'signature_version': botocore.UNSIGNED}
    keys = {} if not credentials else {
        'aws_access_key_id': credentials.access_key, 'aws_secret_access_key': credentials.secret_key}
    settings = botocore.client.Config(s3={'addressing_style': 'path'}, retries={'total_max_attempts': 1}, **unsigned, **config)
    return boto3.session.Session().client('s3', endpoint_url=ENDPOINT, region_name='us-east-1', config=settings, **keys)


def _kept(name, credentials):
    if not hasattr(_local, name):
        setattr(_local, name, _client(credentials))
    return getattr(_local, name)


def main():
    return _kept('main', MAIN)


def other():
    return _kept('other', OTHER)


def own():
    return _kept('own', OWN)


def anonymous():
    return _kept('anonymous', None)


def signed_by(version):
    return _client(MAIN, signature_version=version)


def name():
    return 'case-%s-%d' % (_run, next(_numbers))


def bucket(**arguments):
    made = name()
    main().create_bucket(Bucket=made, **arguments)
    return made


def bucket_with(*keys):
    made = bucket()
    for key in keys:
        main().put_object(Bucket=made, Key=key, Body=key.encode())
    return made


def refusal(call, **arguments):
    """The status and code of an error; (status, '') if there was none."""
    try:
        return call(**arguments)['ResponseMetadata']['HTTPStatusCode'], ''
    except botocore.exceptions.ClientError as refused:
        return refused.response['ResponseMetadata']['HTTPStatusCode'], refused.response['Error'].get('Code', '')


def same(found, expected):
    """Records a mismatch. The case continues, so one run reports all of them."""
    _local.checks = getattr(_local, 'checks', 0) + 1
    if found != expected:
        line = traceback.extract_stack(limit=2)[0].lineno
        differences().append('line %d: expected %r, got %r' % (line, expected, found))


def differences():
    """The results recorded by this thread."""
    if not hasattr(_local, 'differences'):
        _local.differences = []
    return _local.differences


def checks():
    return getattr(_local, 'checks', 0)


class _Signer(botocore.auth.S3SigV4Auth):
    """Signs the hash that the caller has set, if there is one."""

    def payload(self, request):
        return request.context.get('hash') or super().payload(request)


class Answer:
    def __init__(self, response, body):
        self.status, self.headers, self.body = response.status, response.headers, body
        self.code = body.split(b'<Code>')[1].split(b'</Code>')[0].decode() if b'<Code>' in body else ''


def signed(method, path, headers, body, credentials):
    """Returns the headers with a SigV4 signature."""
    request = botocore.awsrequest.AWSRequest(method=method, url=ENDPOINT + path, headers=headers, data=body)
    request.context['hash'] = request.headers.get('X-Amz-Content-SHA256') or hashlib.sha256(body).hexdigest()
    _Signer(credentials, 's3', 'us-east-1').add_auth(request)
    return dict(request.headers.items())


def send(method, path, headers=None, body=b'', credentials=MAIN, length=True, late=None):
    """
    Sends a raw request.

    length: whether Content-Length is sent; late: headers that are set after signing
    """
    url = urllib.parse.urlsplit(ENDPOINT)
    all_headers = {'Host': url.netloc, **(headers or {})}
    if credentials:
        all_headers = signed(method, path, all_headers, body, credentials)
    if length and not any(each.lower() in ('content-length', 'transfer-encoding') for each in all_headers):
        all_headers['Content-Length'] = str(len(body))
    for key, value in (late or {}).items():
        all_headers = {each: old for each, old in all_headers.items() if each.lower() != key.lower()}
        if value is not None:
            all_headers[key] = value
    connection = http.client.HTTPConnection(url.hostname, url.port, timeout=20)
    try:
        connection.putrequest(method, path, skip_host=True, skip_accept_encoding=True)
        for key, value in all_headers.items():
            connection.putheader(key, value)
        connection.endheaders()
        if body:
            connection.send(body)
        response = connection.getresponse()
        return Answer(response, response.read())
    finally:
        connection.close()
