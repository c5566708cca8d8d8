"""More client-visible behaviour: encoded listings, header and tag policies, preserved attributes, encrypted forms, presigned CORS."""
import json
import time
import urllib.parse

import boto3
import botocore.exceptions

from access import ALL_USERS, fetch, form, grants, rule, signed_form, statement
from world import ENDPOINT, OTHER_ID, bucket, bucket_with, main, anonymous, other, refusal, same, send, signed_by


def encoded_listings():
    made = bucket_with('foo+1/bar', 'foo/bar/xyzzy', 'quux ab/thud', 'asdf+b')
    for call in (main().list_objects, main().list_objects_v2):
        page = call(Bucket=made, Delimiter='/', EncodingType='url')
        same(([each['Key'] for each in page['Contents']], [each['Prefix'] for each in page['CommonPrefixes']], page['Delimiter']),
             (['asdf%2Bb'], ['foo%2B1/', 'foo/', 'quux%20ab/'], '/'))
    same(send('GET', '/%s?allow-unordered=true&delimiter=%%2F' % made).status, 400)
    same(send('GET', '/%s?allow-unordered=true' % made).status, 200)


def changes_of_lists_keep_the_object():
    made = bucket()
    put = main().put_object(Bucket=made, Key='k', Body=b'bar', ContentType='text/x-odd', Metadata={'a': 'b'}, Tagging='t=1')
    before = main().head_object(Bucket=made, Key='k')
    time.sleep(1.1)
    main().put_object_acl(Bucket=made, Key='k', ACL='public-read')
    main().put_object_tagging(Bucket=made, Key='k', Tagging={'TagSet': [{'Key': 'u', 'Value': '2'}]})
    after = main().head_object(Bucket=made, Key='k')
    same([(after[each], after['ETag']) for each in ('LastModified', 'ContentType', 'Metadata', 'ContentLength')],
         [(before[each], put['ETag']) for each in ('LastModified', 'ContentType', 'Metadata', 'ContentLength')])
    main().put_object_acl(Bucket=made, Key='k', AccessControlPolicy={'Owner': main().list_buckets()['Owner'], 'Grants': [
        {'Grantee': {'Type': 'Group', 'URI': ALL_USERS}, 'Permission': 'READ'}]})
    same(grants(main().get_object_acl(Bucket=made, Key='k')), [(ALL_USERS, 'READ')])


def existing_buckets_keep_their_keys():
    made = bucket_with('a', 'b')
    refusal(main().create_bucket, Bucket=made)
    same(len(main().list_objects_v2(Bucket=made)['Contents']), 2)
    for key in (' ', '"', '$', '%', '&', "'", '<', '>', '_', '_ ', '_ _', '__', 'é', '1+1=2', 'a%2Fb'):
        main().put_object(Bucket=made, Key=key, Body=b'x')
        same((key, refusal(main().put_object_acl, Bucket=made, Key=key, ACL='private')[0], main().get_object(Bucket=made, Key=key)['Body'].read()),
             (key, 200, b'x'))
        done = refusal(main().copy_object, Bucket=made, Key='copy', CopySource={'Bucket': made, 'Key': key})
        same((key, done[0]), (key, 200))


def policies_about_headers():
    made, source = bucket(), bucket_with('public/foo', 'private/foo')
    other_user = {'AWS': 'arn:aws:iam::000000000000:user/other'}
    rule(source, statement(source, action='s3:GetObject'))
    rule(made, statement(made, action='s3:PutObject', principal=other_user, Condition={'StringLike': {'s3:x-amz-copy-source': source + '/public/*'}}))
    same([refusal(other().copy_object, Bucket=made, Key='n', CopySource=source + '/' + key)[0] for key in ('public/foo', 'private/foo')], [200, 403])
    rule(made, statement(made, action='s3:PutObject', principal=other_user, Condition={'StringEquals': {'s3:x-amz-metadata-directive': 'COPY'}}))
    same([refusal(other().copy_object, Bucket=made, Key='n', CopySource=source + '/public/foo', **more)[0]
          for more in ({'MetadataDirective': 'COPY'}, {}, {'MetadataDirective': 'REPLACE'})], [200, 403, 403])
    owner = main().list_buckets()['Owner']['ID']
    rule(made, statement(made, action='s3:PutObject', principal=other_user, Condition={
        'StringEquals': {'s3:x-amz-grant-full-control': 'id=' + owner}}))
    same([refusal(other().put_object, Bucket=made, Key='n', **more)[0] for more in ({'GrantFullControl': 'id=' + owner}, {})], [200, 403])
    same(grants(main().get_object_acl(Bucket=made, Key='n')), [(owner, 'FULL_CONTROL')])
    rule(made, statement(made, 'Deny', 's3:PutObject', Condition={'StringNotEquals': {'s3:x-amz-server-side-encryption': 'AES256'}}),
         statement(made, 'Deny', 's3:PutObject', Condition={'Null': {'s3:x-amz-server-side-encryption': 'true'}}))
    same([refusal(main().put_object, Bucket=made, Key='n', **more)[0] for more in (
        {}, {'ServerSideEncryption': 'AES256'}, {'ServerSideEncryption': 'aws:kms', 'SSEKMSKeyId': 'k'})], [403, 200, 403])


def policies_about_tags():
    made = bucket_with('public', 'private', 'none')
    for key in ('public', 'private'):
        main().put_object_tagging(Bucket=made, Key=key, Tagging={'TagSet': [{'Key': 'security', 'Value': key}, {'Key': 'x', 'Value': 'y'}]})
    condition = {'StringEquals': {'s3:ExistingObjectTag/security': 'public'}}
    for action, call, arguments in (
            ('s3:GetObjectTagging', other().get_object_tagging, {}), ('s3:GetObjectAcl', other().get_object_acl, {}),
            ('s3:GetObject', other().get_object, {}),
            ('s3:PutObjectTagging', other().put_object_tagging, {'Tagging': {'TagSet': [{'Key': 'security', 'Value': 'public'}]}})):
        rule(made, statement(made, action=action, Condition=condition))
        same((action, [refusal(call, Bucket=made, Key=key, **arguments)[0] for key in ('public', 'private', 'none')]), (action, [200, 403, 403]))


def services_in_policies():
    made = bucket()
    rule(made, statement(made, action='s3:PutObject', principal={'Service': 'logging.s3.amazonaws.com'}, Condition={
        'ArnLike': {'aws:SourceArn': 'arn:aws:s3:::another'}, 'StringEquals': {'aws:SourceAccount': '123456789012'}}))
    same(refusal(other().put_object, Bucket=made, Key='k')[0], 403)
    rule(made, statement(made, 'Deny', 's3:GetBucketPublicAccessBlock'))
    same(refusal(main().get_public_access_block, Bucket=made), (403, 'AccessDenied'))
    rule(made, statement(made, action='s3:GetObject', Condition={'StringEqualsIfExists': {'aws:Referer': 'http://www.example.com/'}}))
    main().put_object(Bucket=made, Key='k', Body=b'x')
    same([fetch(ENDPOINT + '/%s/k' % made, headers=headers)[0] for headers in ({}, {'Referer': 'http://www.example.com/'}, {'Referer': 'http://o/'})],
         [200, 200, 403])


def forms_with_encryption():
    made = bucket()
    base = [{'bucket': made}, ['starts-with', '$key', 'foo'], {'acl': 'private'}, ['starts-with', '$Content-Type', 'text/plain'],
            ['starts-with', '$x-amz-server-side-encryption', '']]
    for fields in ({'x-amz-server-side-encryption': 'AES256'},
                   {'x-amz-server-side-encryption': 'aws:kms', 'x-amz-server-side-encryption-aws-kms-key-id': 'some-key'}):
        more = [['starts-with', '$x-amz-server-side-encryption-aws-kms-key-id', '']] if len(fields) > 1 else []
        same((fields, form(made, signed_form(made, conditions=base + more, **fields)).status), (fields, 204))
        got = main().get_object(Bucket=made, Key='foo.txt')
        same((got['Body'].read(), got['ServerSideEncryption']), (b'bar', fields['x-amz-server-side-encryption']))


def pages_with_presigned_urls():
    made = bucket_with('k')
    main().put_bucket_cors(Bucket=made, CORSConfiguration={'CORSRules': [
        {'AllowedMethods': ['PUT', 'GET'], 'AllowedOrigins': ['example'], 'AllowedHeaders': ['*']}]})
    for version in ('s3', 's3v4'):
        for method, operation, body in (('GET', 'get_object', None), ('PUT', 'put_object', b'x')):
            url = signed_by(version).generate_presigned_url(operation, {'Bucket': made, 'Key': 'k'}, ExpiresIn=100)
            target = url[len(ENDPOINT):]
            answer = send('OPTIONS', target, {'Origin': 'example', 'Access-Control-Request-Method': method}, credentials=None)
            same((version, method, answer.status, answer.headers['Access-Control-Allow-Origin']), (version, method, 200, 'example'))
            answer = send(method, target, {'Origin': 'example'}, body or b'', credentials=None)
            same((version, method, answer.status, answer.headers['Access-Control-Allow-Origin']), (version, method, 200, 'example'))


def uploads_to_buckets_that_go():
    made = bucket()

    class Slow:
        """Its bucket is deleted while it is read."""
        sent = 0

        def read(self, size=-1):
            if self.sent >= 1 << 20:
                return b''
            if self.sent == 0:
                main().delete_bucket(Bucket=made)
            self.sent += 1 << 19
            return b'x' * (1 << 19)
    import http.client
    url = signed_by('s3v4').generate_presigned_url('put_object', {'Bucket': made, 'Key': 'k'}, ExpiresIn=100)
    connection = http.client.HTTPConnection(urllib.parse.urlsplit(ENDPOINT).netloc, timeout=30)
    connection.request('PUT', url[len(ENDPOINT):], body=Slow(), headers={'Content-Length': str(1 << 20)})
    same(connection.getresponse().status, 404)
    same(refusal(main().head_bucket, Bucket=made)[0], 404)


CASES = [encoded_listings, changes_of_lists_keep_the_object, existing_buckets_keep_their_keys, policies_about_headers, policies_about_tags,
         services_in_policies, forms_with_encryption, pages_with_presigned_urls, uploads_to_buckets_that_go]
