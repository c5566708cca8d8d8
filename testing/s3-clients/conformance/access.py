"""Access control: ACLs, policies, presigned URLs and POST forms."""
import base64
import datetime
import hashlib
import hmac
import json
import time
import urllib.request

import botocore.credentials

from world import ENDPOINT, MAIN, OTHER_ID, bucket, bucket_with, main, anonymous, other, refusal, same, send, signed_by

ALL_USERS = 'http://acs.amazonaws.com/groups/global/AllUsers'
AUTHENTICATED = 'http://acs.amazonaws.com/groups/global/AuthenticatedUsers'


def grants(found):
    return sorted((each['Grantee'].get('URI') or each['Grantee']['ID'], each['Permission']) for each in found['Grants'])


def canned_lists():
    made = bucket()
    owner = main().list_buckets()['Owner']['ID']
    own = (owner, 'FULL_CONTROL')
    for name, more in (('private', []), ('public-read', [(ALL_USERS, 'READ')]),
                       ('public-read-write', [(ALL_USERS, 'READ'), (ALL_USERS, 'WRITE')]), ('authenticated-read', [(AUTHENTICATED, 'READ')])):
        main().put_bucket_acl(Bucket=made, ACL=name)
        same(grants(main().get_bucket_acl(Bucket=made)), sorted([own] + more))
        if name != 'public-read-write':
            main().put_object(Bucket=made, Key='k', ACL=name)
            same(grants(main().get_object_acl(Bucket=made, Key='k')), sorted([own] + more))
        same(grants(main().get_bucket_acl(Bucket=bucket(ACL=name))), sorted([own] + more))
    found = main().get_bucket_acl(Bucket=made)
    same((found['Owner']['ID'], found['Grants'][0]['Grantee']['Type']), (owner, 'CanonicalUser'))
    same(refusal(main().put_bucket_acl, Bucket=made, ACL='nonsense'), (400, 'InvalidArgument'))
    same(refusal(main().put_bucket_acl, Bucket=made, ACL='private', GrantRead='id=' + owner)[0], 400)


def granted_permissions():
    made = bucket_with('k')
    owner = main().list_buckets()['Owner']
    allowed = {
        'READ': lambda: other().list_objects(Bucket=made), 'WRITE': lambda: other().put_object(Bucket=made, Key='n'),
        'READ_ACP': lambda: other().get_bucket_acl(Bucket=made),
        'WRITE_ACP': lambda: other().put_bucket_acl(Bucket=made, AccessControlPolicy=policy)}
    for granted in ('READ', 'WRITE', 'READ_ACP', 'WRITE_ACP', 'FULL_CONTROL'):
        policy = {'Owner': owner, 'Grants': [
            {'Grantee': {'Type': 'CanonicalUser', 'ID': owner['ID']}, 'Permission': 'FULL_CONTROL'},
            {'Grantee': {'Type': 'CanonicalUser', 'ID': OTHER_ID}, 'Permission': granted}]}
        main().put_bucket_acl(Bucket=made, AccessControlPolicy=policy)
        for asked, call in allowed.items():
            expected = 200 if granted in (asked, 'FULL_CONTROL') else 403
            same((granted, asked, refusal(call)[0]), (granted, asked, expected))


def granted_objects():
    made = bucket_with('k')
    main().put_object_acl(Bucket=made, Key='k', GrantRead='id=' + OTHER_ID)
    same(refusal(other().get_object, Bucket=made, Key='k'), (200, ''))
    same(refusal(other().get_object_acl, Bucket=made, Key='k'), (403, 'AccessDenied'))
    main().put_object_acl(Bucket=made, Key='k', GrantReadACP='id=' + OTHER_ID)
    same(refusal(other().get_object, Bucket=made, Key='k'), (403, 'AccessDenied'))
    same(refusal(other().get_object_acl, Bucket=made, Key='k'), (200, ''))
    main().put_object_acl(Bucket=made, Key='k', ACL='authenticated-read')
    same((refusal(other().get_object, Bucket=made, Key='k')[0], refusal(anonymous().get_object, Bucket=made, Key='k')[0]), (200, 403))
    main().put_object(Bucket=made, Key='h', Body=b'x', GrantRead='uri="%s"' % ALL_USERS)
    same(refusal(anonymous().get_object, Bucket=made, Key='h'), (200, ''))


def wrong_lists():
    made = bucket()
    owner = main().list_buckets()['Owner']
    def put(grantee, permission='READ'):
        return refusal(main().put_bucket_acl, Bucket=made, AccessControlPolicy={
            'Owner': owner, 'Grants': [{'Grantee': grantee, 'Permission': permission}]})
    same(put({'Type': 'CanonicalUser', 'ID': '_foo'}), (400, 'InvalidArgument'))
    same(put({'Type': 'AmazonCustomerByEmail', 'EmailAddress': 'nobody@example.org'}), (400, 'UnresolvableGrantByEmailAddress'))
    same(put({'Type': 'Group', 'URI': 'http://nonsense'}), (400, 'InvalidArgument'))
    same(send('PUT', '/%s?acl' % made, body=b'<AccessControlPolicy/>').code, 'MalformedXML')
    same(send('PUT', '/%s?acl' % made, body=b'nonsense').code, 'MalformedXML')


def statement(made, effect='Allow', action='s3:GetObject', principal='*', **more):
    return {'Effect': effect, 'Principal': principal, 'Action': action,
            'Resource': ['arn:aws:s3:::' + made, 'arn:aws:s3:::%s/*' % made], **more}


def rule(made, *statements):
    main().put_bucket_policy(Bucket=made, Policy=json.dumps({'Version': '2012-10-17', 'Statement': list(statements)}))


def policies():
    made = bucket_with('k')
    rule(made, statement(made, action='s3:ListBucket'))
    same(json.loads(main().get_bucket_policy(Bucket=made)['Policy'])['Statement'][0]['Action'], 's3:ListBucket')
    same((refusal(anonymous().list_objects, Bucket=made)[0], refusal(anonymous().get_object, Bucket=made, Key='k')[0]), (200, 403))
    same(main().get_bucket_policy_status(Bucket=made)['PolicyStatus']['IsPublic'], True)
    rule(made, statement(made, action='s3:*', principal={'AWS': 'arn:aws:iam::000000000000:user/other'}))
    same((refusal(other().put_object, Bucket=made, Key='n')[0], refusal(anonymous().list_objects, Bucket=made)[0]), (200, 403))
    same(main().get_bucket_policy_status(Bucket=made)['PolicyStatus']['IsPublic'], False)
    rule(made, statement(made, 'Deny', 's3:DeleteObject'))
    same(refusal(main().delete_object, Bucket=made, Key='k'), (403, 'AccessDenied'))
    found = main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'k'}]})
    same(found['Errors'][0]['Code'], 'AccessDenied')
    same(refusal(main().delete_bucket_policy, Bucket=made), (204, ''))
    same(refusal(main().get_bucket_policy, Bucket=made), (404, 'NoSuchBucketPolicy'))
    for wrong in ('{', '{"Version": "2012-10-17"}', json.dumps({'Version': '2012-10-17', 'Statement': [statement('another-bucket')]}),
                  json.dumps({'Version': '2012-10-17', 'Statement': [statement(made, effect='Maybe')]}),
                  json.dumps({'Version': '2012-10-17', 'Statement': [statement(made, action='ec2:Run')]})):
        same((wrong, refusal(main().put_bucket_policy, Bucket=made, Policy=wrong)), (wrong, (400, 'MalformedPolicy')))


def conditions_of_policies():
    made = bucket_with('k', 'open')
    main().put_object_tagging(Bucket=made, Key='open', Tagging={'TagSet': [{'Key': 'security', 'Value': 'public'}]})
    rule(made, statement(made, Condition={'StringEquals': {'s3:ExistingObjectTag/security': 'public'}}))
    same((refusal(anonymous().get_object, Bucket=made, Key='open')[0], refusal(anonymous().get_object, Bucket=made, Key='k')[0]), (200, 403))
    rule(made, statement(made, action='s3:PutObject', Condition={'StringLike': {'s3:x-amz-acl': 'private*'}}))
    same((refusal(anonymous().put_object, Bucket=made, Key='n', ACL='private')[0],
          refusal(anonymous().put_object, Bucket=made, Key='n', ACL='public-read')[0]), (200, 403))
    rule(made, statement(made, action='s3:PutObject', Condition={'StringEquals': {'s3:x-amz-copy-source': made + '/k'}}),
         statement(made))
    same((refusal(anonymous().copy_object, Bucket=made, Key='c', CopySource=made + '/k')[0],
          refusal(anonymous().copy_object, Bucket=made, Key='c', CopySource=made + '/open')[0]), (200, 403))
    rule(made, statement(made, action='s3:ListBucket', Condition={'StringEquals': {'s3:prefix': 'o'}}))
    same((refusal(anonymous().list_objects, Bucket=made, Prefix='o')[0], refusal(anonymous().list_objects, Bucket=made)[0]), (200, 403))
    rule(made, statement(made, Condition={'IpAddress': {'aws:SourceIp': '10.9.8.7/32'}}))
    same(refusal(anonymous().get_object, Bucket=made, Key='k')[0], 403)
    rule(made, statement(made, Condition={'Bool': {'aws:SecureTransport': 'false'}}))
    same(refusal(anonymous().get_object, Bucket=made, Key='k')[0], 200)


def fetch(url, method='GET', body=None, headers=None):
    request = urllib.request.Request(url, data=body, method=method, headers=headers or {})
    try:
        with urllib.request.urlopen(request, timeout=20) as answer:
            return answer.status, answer.read()
    except urllib.error.HTTPError as refused:
        return refused.code, refused.read()


def presigned():
    made = bucket_with('k')
    for version in ('s3v4', 's3'):
        client = signed_by(version)
        url = client.generate_presigned_url('get_object', {'Bucket': made, 'Key': 'k'}, ExpiresIn=100)
        same((version, fetch(url)), (version, (200, b'k')))
        same(fetch(url + '0')[0], 403)
        same(fetch(url.replace('/k?', '/other?'))[0], 403)
        same(fetch(url, 'DELETE')[0], 403)
        short = client.generate_presigned_url('get_object', {'Bucket': made, 'Key': 'k'}, ExpiresIn=1)
        time.sleep(2)
        same(fetch(short)[0], 403)
        put = client.generate_presigned_url('put_object', {'Bucket': made, 'Key': 'n'}, ExpiresIn=100)
        same(fetch(put, 'PUT', b'new', {'Content-Type': ''})[0], 200)
        same(client.get_object(Bucket=made, Key='n')['Body'].read(), b'new')
        download = client.generate_presigned_url(
            'get_object', {'Bucket': made, 'Key': 'k', 'ResponseContentDisposition': 'attachment; filename="a b"'})
        same(fetch(download)[0], 200)
    url = signed_by('s3v4').generate_presigned_url('get_object', {'Bucket': made, 'Key': 'k'}, ExpiresIn=604801)
    status, body = fetch(url)
    same((status, b'AuthorizationQueryParametersError' in body), (400, True))
    missing = url.replace('X-Amz-Expires=604801', '')
    same(fetch(missing)[0], 400)


def wrong_keys():
    made = bucket_with('k')
    unknown = botocore.credentials.Credentials('nobodys-key', 'x')
    wrong = botocore.credentials.Credentials(MAIN.access_key, 'wrong')
    same(send('GET', '/%s/k' % made, credentials=unknown).code, 'InvalidAccessKeyId')
    same(send('GET', '/%s/k' % made, credentials=wrong).code, 'SignatureDoesNotMatch')
    same(send('GET', '/%s/k' % made, late={'x-amz-acl': 'private'}).status, 403)
    old = signed_by('s3')
    same(old.get_object(Bucket=made, Key='k')['Body'].read(), b'k')
    same(refusal(old.list_objects, Bucket=made, Prefix='a b'), (200, ''))
    same(refusal(old.get_bucket_acl, Bucket=made), (200, ''))


def form(made, fields, content=b'bar', name='file'):
    mark = 'mark0123'
    body = b''
    for key, value in fields:
        body += ('--%s\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n' % (mark, key, value)).encode()
    if name:
        body += ('--%s\r\nContent-Disposition: form-data; name="%s"; filename="a.txt"\r\n\r\n' % (mark, name)).encode() + content + b'\r\n'
    body += ('--%s--\r\n' % mark).encode()
    return send('POST', '/' + made, {'Content-Type': 'multipart/form-data; boundary=' + mark}, body, credentials=None)


def signed_form(made, conditions=None, expires=6000, secret=None, **changes):
    secret = secret or MAIN.secret_key
    until = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=expires)
    document = {'expiration': until.strftime('%Y-%m-%dT%H:%M:%SZ'), 'conditions': conditions or [
        {'bucket': made}, ['starts-with', '$key', 'foo'], {'acl': 'private'}, ['starts-with', '$Content-Type', 'text/plain'],
        ['content-length-range', 0, 1024]]}
    policy = base64.b64encode(json.dumps(document).encode()).decode()
    signature = base64.b64encode(hmac.new(secret.encode(), policy.encode(), hashlib.sha1).digest()).decode()
    fields = {'key': 'foo.txt', 'AWSAccessKeyId': MAIN.access_key, 'acl': 'private', 'signature': signature, 'policy': policy,
              'Content-Type': 'text/plain', **changes}
    return [(key, value) for key, value in fields.items() if value is not None]


def forms():
    made = bucket()
    same(form(made, signed_form(made)).status, 204)
    same(main().get_object(Bucket=made, Key='foo.txt')['Body'].read(), b'bar')
    same(main().head_object(Bucket=made, Key='foo.txt')['ContentType'], 'text/plain')
    answer = form(made, signed_form(made, conditions=[{'bucket': made}, ['starts-with', '$key', 'foo'], {'acl': 'private'}, [
        'eq', '$success_action_status', '201'], ['starts-with', '$Content-Type', '']], success_action_status='201'))
    same((answer.status, b'<Key>foo.txt</Key>' in answer.body), (201, True))
    answer = form(made, signed_form(made, key='foo-${filename}'))
    same((answer.status, refusal(main().head_object, Bucket=made, Key='foo-a.txt')[0]), (204, 200))
    for fields, status, code in (
            (signed_form(made, secret='wrong'), 403, 'SignatureDoesNotMatch'), (signed_form(made, AWSAccessKeyId='foo'), 403, 'InvalidAccessKeyId'),
            (signed_form(made, expires=-6000), 403, 'AccessDenied'), (signed_form(made, key='bar'), 403, 'AccessDenied'),
            (signed_form(made, key=None), 400, 'InvalidArgument'), (signed_form(made, signature=None), 400, 'InvalidArgument'),
            (signed_form(made, extra='x'), 403, 'AccessDenied'), (signed_form(made, acl='public-read'), 403, 'AccessDenied'),
            (signed_form(made, conditions=[['content-length-range', 0, 1]]), 403, 'AccessDenied')):
        answer = form(made, fields)
        same((fields[0], answer.status, answer.code), (fields[0], status, code))
    limited = [{'bucket': made}, ['starts-with', '$key', 'foo'], {'acl': 'private'}, ['starts-with', '$Content-Type', '']]
    same(form(made, signed_form(made, conditions=limited + [['content-length-range', 512, 1024]])).code, 'EntityTooSmall')
    same(form(made, signed_form(made, conditions=limited + [['content-length-range', 0, 2]])).code, 'EntityTooLarge')
    same(form(made, signed_form(made, conditions=limited + [['content-length-range', -1, 2]])).status, 400)
    same(form(made, signed_form(made, conditions=limited + [['content-length-range', 0]])).status, 400)
    same(form(made, signed_form(made), name='').code, 'InvalidArgument')
    same(form(made, [('key', 'foo')]).status, 403)
    main().put_bucket_acl(Bucket=made, ACL='public-read-write')
    same(form(made, [('key', 'foo'), ('acl', 'public-read')]).status, 204)
    same(fetch(ENDPOINT + '/%s/foo' % made), (200, b'bar'))


def objects_of_others():
    made = bucket(ACL='public-read-write')
    owner = main().list_buckets()['Owner']['ID']
    other().put_object(Bucket=made, Key='theirs', Body=b'x')
    same(main().list_objects_v2(Bucket=made, FetchOwner=True)['Contents'][0]['Owner']['ID'], OTHER_ID)
    same(grants(main().get_object_acl(Bucket=made, Key='theirs')), [(OTHER_ID, 'FULL_CONTROL')])
    other().put_object(Bucket=made, Key='both', Body=b'x', ACL='bucket-owner-full-control')
    same(grants(main().get_object_acl(Bucket=made, Key='both')), sorted([(OTHER_ID, 'FULL_CONTROL'), (owner, 'FULL_CONTROL')]))
    other().put_object(Bucket=made, Key='read', Body=b'x', ACL='bucket-owner-read')
    same(grants(main().get_object_acl(Bucket=made, Key='read')), sorted([(OTHER_ID, 'FULL_CONTROL'), (owner, 'READ')]))
    for ownership, acl, expected in (('BucketOwnerPreferred', {'ACL': 'bucket-owner-full-control'}, owner),
                                     ('BucketOwnerPreferred', {}, OTHER_ID), ('ObjectWriter', {}, OTHER_ID)):
        main().put_bucket_ownership_controls(Bucket=made, OwnershipControls={'Rules': [{'ObjectOwnership': ownership}]})
        other().put_object(Bucket=made, Key='new', Body=b'x', **acl)
        same(main().get_object_acl(Bucket=made, Key='new')['Owner']['ID'], expected)
    same(refusal(main().put_bucket_ownership_controls, Bucket=made,
                 OwnershipControls={'Rules': [{'ObjectOwnership': 'BucketOwnerEnforced'}]}), (400, 'InvalidBucketAclWithObjectOwnership'))


def all_grants_by_headers():
    made = bucket()
    who = 'id=' + OTHER_ID
    everything = {'GrantFullControl': who, 'GrantRead': who, 'GrantReadACP': who, 'GrantWriteACP': who}
    expected = sorted((OTHER_ID, each) for each in ('FULL_CONTROL', 'READ', 'READ_ACP', 'WRITE_ACP'))
    main().put_object(Bucket=made, Key='k', Body=b'x', **everything)
    same(grants(main().get_object_acl(Bucket=made, Key='k')), expected)
    same(grants(main().get_bucket_acl(Bucket=bucket(GrantWrite=who, **everything))), sorted(expected + [(OTHER_ID, 'WRITE')]))
    main().put_object(Bucket=made, Key='k', Body=b'x', GrantRead='emailAddress="other@example.org"')
    same(grants(main().get_object_acl(Bucket=made, Key='k')), [(OTHER_ID, 'READ')])
    same(refusal(main().put_object, Bucket=made, Key='k', GrantRead='emailAddress="nobody@example.org"')[1], 'UnresolvableGrantByEmailAddress')
    main().put_object_acl(Bucket=made, Key='k', AccessControlPolicy={'Owner': main().list_buckets()['Owner'], 'Grants': []})
    same(grants(main().get_object_acl(Bucket=made, Key='k')), [])


def tags_in_policies():
    made = bucket_with('k')
    rule(made, statement(made, action=['s3:PutObject', 's3:PutObjectTagging'],
                         Condition={'StringEquals': {'s3:RequestObjectTag/project': 'red'}}))
    same([refusal(anonymous().put_object, Bucket=made, Key='n', **more)[0] for more in ({'Tagging': 'project=red'}, {'Tagging': 'project=blue'}, {})],
         [200, 403, 403])
    rule(made, statement(made, action=['s3:GetObjectTagging', 's3:GetObject']),
         statement(made, 'Deny', 's3:GetObject', Condition={'StringNotEquals': {'s3:ExistingObjectTag/project': 'red'}}))
    same((refusal(anonymous().get_object_tagging, Bucket=made, Key='n')[0], refusal(anonymous().get_object, Bucket=made, Key='n')[0],
          refusal(anonymous().get_object, Bucket=made, Key='k')[0]), (200, 200, 403))
    rule(made, statement(made, action=['s3:PutObjectTagging'], Condition={
        'ForAllValues:StringEquals': {'s3:RequestObjectTagKeys': ['a', 'b']}}))
    put = anonymous().put_object_tagging
    same([refusal(put, Bucket=made, Key='k', Tagging={'TagSet': [{'Key': key, 'Value': '1'}]})[0] for key in 'ac'], [200, 403])


def more_policies():
    made = bucket_with('a/1', 'b/1')
    here = 'arn:aws:s3:::' + made
    for one, keys in (
            ({'Action': 's3:Get*', 'Resource': here + '/a/*'}, ['a/1']), ({'Action': ['s3:GetObject'], 'Resource': [here + '/?/1']}, ['a/1', 'b/1']),
            ({'NotAction': 's3:PutObject', 'Resource': here + '/*'}, ['a/1', 'b/1']), ({'Action': 's3:*', 'NotResource': here + '/a/*'}, ['b/1'])):
        rule(made, {'Effect': 'Allow', 'Principal': {'AWS': '*'}, **one})
        same((one, [key for key in ('a/1', 'b/1') if refusal(anonymous().get_object, Bucket=made, Key=key)[0] == 200]), (one, keys))
    rule(made, {'Effect': 'Allow', 'Principal': {'AWS': [OTHER_ID]}, 'Action': 's3:GetObject', 'Resource': here + '/*'})
    same((refusal(other().get_object, Bucket=made, Key='a/1')[0], refusal(anonymous().get_object, Bucket=made, Key='a/1')[0]), (200, 403))
    rule(made, {'Effect': 'Deny', 'NotPrincipal': {'AWS': 'arn:aws:iam::000000000000:user/main'}, 'Action': 's3:*', 'Resource': [here, here + '/*']})
    same((refusal(main().get_object, Bucket=made, Key='a/1')[0], refusal(other().get_object, Bucket=made, Key='a/1')[0]), (200, 403))
    rule(made, statement(made, 'Deny', 's3:*'))
    same((refusal(main().get_object, Bucket=made, Key='a/1')[0], refusal(main().delete_bucket_policy, Bucket=made)[0]), (403, 204))
    for condition, public in (({}, True), ({'IpAddress': {'aws:SourceIp': '10.0.0.0/8'}}, False),
                              ({'StringEquals': {'aws:username': 'main'}}, False), ({'Bool': {'aws:SecureTransport': 'true'}}, True)):
        rule(made, statement(made, Condition=condition) if condition else statement(made))
        same((condition, main().get_bucket_policy_status(Bucket=made)['PolicyStatus']['IsPublic']), (condition, public))


CASES = [canned_lists, granted_permissions, granted_objects, wrong_lists, policies, conditions_of_policies, presigned, wrong_keys, forms, objects_of_others,
         all_grants_by_headers, tags_in_policies, more_policies]
