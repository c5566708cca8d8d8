#!/bin/sh
# boto3 1.45.5 (botocore 1.45.5, the AWS SDK for Python) with customer-provided keys (SSE-C): get_object takes the 32-byte key,
# base64-encodes it and adds its MD5 digest. get_object_attributes has the same parameters, and its documentation says the digest is
# "automatically populated if it is not provided", but it sends the key unencoded, without a digest, and rejects bytes. S3 returns 400.
# Applications must encode the key and digest themselves for this call and for list_parts.
#
# Seen: get_object: key encoded, sum sent; get_object_attributes: key as it is, no sum, bytes refused; list_parts: the same
# Needs Python 3.10 or newer with pip. Exits with 1 if the behaviour differs.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
python3 -m venv "$work/venv"
"$work/venv/bin/pip" -q install boto3==1.45.5 botocore==1.45.5
cat > "$work/keys.py" <<'PYTHON'
import base64

import boto3
import botocore.awsrequest
import botocore.exceptions

KEY = 'k' * 32
sent = {}


def note(request, **_):
    """Answers in place of a server."""
    sent.update({name.lower(): value for name, value in request.headers.items()})
    return botocore.awsrequest.AWSResponse(request.url, 200, {}, type('Raw', (), {'stream': lambda self: iter([b'']), 'read': lambda self, *_: b''})())


client = boto3.client('s3', endpoint_url='http://127.0.0.1:1', region_name='us-east-1', aws_access_key_id='key', aws_secret_access_key='secret')
client.meta.events.register('before-send.s3', note)


def describe(call, **arguments):
    place = {'Bucket': 'pictures', 'Key': 'k', 'SSECustomerAlgorithm': 'AES256', **arguments}
    sent.clear()
    call(SSECustomerKey=KEY, **place)
    name = 'x-amz-server-side-encryption-customer-key'
    value = sent[name].decode() if isinstance(sent[name], bytes) else sent[name]
    is_encoded = value == base64.b64encode(KEY.encode()).decode()
    assert is_encoded or value == KEY, value
    try:
        call(SSECustomerKey=KEY.encode(), **place)
        refused = ''
    except botocore.exceptions.ParamValidationError:
        refused = ', bytes refused'
    return 'key %s, %s%s' % ('encoded' if is_encoded else 'as it is', 'sum sent' if name + '-md5' in sent else 'no sum', refused)


found = [describe(client.get_object), describe(client.get_object_attributes, ObjectAttributes=['ObjectSize']),
         describe(client.list_parts, UploadId='u')]
print('get_object: %s; get_object_attributes: %s; list_parts: %s' % tuple(found))
expected = 'key as it is, no sum, bytes refused'
raise SystemExit(found != ['key encoded, sum sent', expected, expected])
PYTHON
"$work/venv/bin/python" "$work/keys.py"
