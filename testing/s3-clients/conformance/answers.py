"""Error responses to malformed requests: signatures, dates, listing parameters, documents."""
import base64
import datetime
import hashlib
import hmac
import json
import re

from access import rule
from world import ENDPOINT, MAIN, OTHER_ID, bucket, bucket_with, main, other, refusal, same, send, signed, signed_by


def check(made, *rows):
    """Each row: the expected status and code, the method, the target, and then headers and a body if there are any."""
    for status, code, method, target, *more in rows:
        answer = send(method, target.replace('BUCKET', made), *more)
        same((method, target, more, answer.status, answer.code), (method, target, more, status, code))


def parameters_of_listings():
    made = bucket_with('a/1', 'b')
    check(made, (400, 'InvalidArgument', 'GET', '/BUCKET?list-type=2&continuation-token=nonsense'),
          (400, 'InvalidArgument', 'GET', '/BUCKET?max-keys=99999999999'), (400, 'InvalidArgument', 'GET', '/BUCKET?versions&version-id-marker=null'),
          (400, 'InvalidArgument', 'GET', '/?continuation-token=nonsense'), (200, '', 'GET', '/BUCKET?list-type=2&fetch-owner=false'),
          (400, 'InvalidArgument', 'GET', '/BUCKET?uploads&max-uploads=x'), (400, 'InvalidArgument', 'GET', '/BUCKET?uploads&encoding-type=x'))
    for query in ('max-keys=5000', 'list-type=2&max-keys=5000', 'versions&max-keys=5000'):
        same((query, b'<MaxKeys>1000</MaxKeys>' in send('GET', '/%s?%s' % (made, query)).body), (query, True))
    for query in ('marker=a%2F1', 'list-type=2&start-after=a%2F'):
        found = send('GET', '/%s?delimiter=%%2F&%s' % (made, query)).body
        same((query, b'<Key>b</Key>' in found, b'<Prefix>a/</Prefix>' in found), (query, True, False))


def documents():
    made = bucket_with('k')
    grant = b'<AccessControlPolicy><AccessControlList>%s</AccessControlList></AccessControlPolicy>'
    check(made, (400, 'UnexpectedContent', 'PUT', '/BUCKET?acl', {'x-amz-acl': 'private'}, grant % b''),
          (400, 'MalformedXML', 'PUT', '/BUCKET?acl'), (400, 'MalformedXML', 'POST', '/BUCKET?delete', {}, b'<Delete><Object><Key/></Object></Delete>'),
          (400, 'MalformedXML', 'POST', '/BUCKET?delete'), (400, 'MalformedXML', 'PUT', '/BUCKET?tagging', {}, b'<Tagging/>'),
          (400, 'MalformedXML', 'PUT', '/BUCKET?ownershipControls', {}, b'<OwnershipControls/>'),
          (400, 'MalformedXML', 'PUT', '/BUCKET?versioning'), (400, 'MalformedPolicy', 'PUT', '/BUCKET?policy'),
          (400, 'InvalidRedirectLocation', 'PUT', '/BUCKET/k', {'x-amz-website-redirect-location': 'elsewhere'}),
          (403, 'AccessDenied', 'PUT', '/BUCKET?acl', {}, b'<AccessControlPolicy><Owner><ID>%s</ID></Owner><AccessControlList/>'
           b'</AccessControlPolicy>' % OTHER_ID.encode()))
    begun = main().create_multipart_upload(Bucket=made, Key='k')['UploadId']
    part = b'<CompleteMultipartUpload><Part>%s</Part></CompleteMultipartUpload>'
    check(made, *((400, 'MalformedXML', 'POST', '/BUCKET/k?uploadId=' + begun, {}, part % content) for content in (
        b'<PartNumber>1</PartNumber>', b'<ETag>a</ETag>', b'<PartNumber>x</PartNumber><ETag>a</ETag>')))


def dates():
    """All HTTP date formats are accepted, as is the e-mail format used in the AWS examples."""
    made = bucket_with('k')
    now = datetime.datetime.now(datetime.timezone.utc)
    for form, status in (('%a, %d %b %Y %H:%M:%S GMT', 200), ('%a, %d %b %Y %H:%M:%S +0000', 200), ('%A, %d-%b-%y %H:%M:%S GMT', 200),
                         ('%a %b %d %H:%M:%S %Y', 200), ('%H:%M', 403)):
        date = now.strftime(form)
        if form.startswith('%a %b'):
            date = re.sub(' 0(\\d) ', '  \\1 ', date, count=1)
        text = 'GET\n\n\n%s\n/%s/k' % (date, made)
        signature = base64.b64encode(hmac.new(MAIN.secret_key.encode(), text.encode(), hashlib.sha1).digest()).decode()
        headers = {'Host': ENDPOINT.split('//')[1], 'Date': date, 'Authorization': 'AWS %s:%s' % (MAIN.access_key, signature)}
        same((date, send('GET', '/%s/k' % made, headers, credentials=None).status), (date, status))


def incomplete_signatures():
    made = bucket_with('k')
    target = '/%s/k' % made
    headers = signed('GET', target, {'Host': ENDPOINT.split('//')[1]}, b'', MAIN)
    whole = headers['Authorization']
    for pattern, new, status, code in (
            ('/s3/', '/ec2/', 400, 'AuthorizationHeaderMalformed'), ('aws4_request', 'aws5', 400, 'AuthorizationHeaderMalformed'),
            (r'/\d{8}/', '/20200101/', 400, 'AuthorizationHeaderMalformed'), ('Credential=[^,]*, ?', '', 400, 'AuthorizationHeaderMalformed'),
            ('SignedHeaders=[^,]*, ?', '', 400, 'AuthorizationHeaderMalformed'), (', ?Signature=.*', '', 400, 'AuthorizationHeaderMalformed'),
            ('Signature=.*', 'Signature=0', 403, 'SignatureDoesNotMatch'), ('host;', '', 403, 'AccessDenied')):
        answer = send('GET', target, {**headers, 'Authorization': re.sub(pattern, new, whole)}, credentials=None)
        same((pattern, answer.status, answer.code), (pattern, status, code))
    url = signed_by('s3v4').generate_presigned_url('get_object', {'Bucket': made, 'Key': 'k'}, ExpiresIn=100)[len(ENDPOINT):]
    same((send('GET', url, credentials=None).status, send('GET', url).code), (200, 'InvalidArgument'))
    for name in ('Algorithm', 'Credential', 'Date', 'Expires', 'SignedHeaders', 'Signature'):
        answer = send('GET', re.sub('X-Amz-%s=[^&]*&?' % name, '', url), credentials=None)
        same((name, answer.status, answer.code), (name, 400, 'AuthorizationQueryParametersError'))


def variables_of_policies():
    made = bucket_with('other/1', 'main/1')
    everybody = {'Effect': 'Allow', 'Principal': '*', 'Action': 's3:GetObject', 'Resource': 'arn:aws:s3:::%s/${aws:username}/*' % made}
    rule(made, everybody)
    same([refusal(other().get_object, Bucket=made, Key=key)[0] for key in ('other/1', 'main/1')], [200, 403])
    for condition in ({'StringEquals': {'s3:moon': 'full'}}, {'Moon': {'aws:username': 'a'}}):
        policy = json.dumps({'Version': '2012-10-17', 'Statement': [{**everybody, 'Condition': condition}]})
        same((condition, refusal(main().put_bucket_policy, Bucket=made, Policy=policy)), (condition, (400, 'MalformedPolicy')))


def limits_of_retentions():
    """The example from Amazon's object lock documentation: retention is capped at 10 days."""
    made = bucket(ObjectLockEnabledForBucket=True)
    main().put_object(Bucket=made, Key='k', Body=b'x')
    rule(made, {'Effect': 'Deny', 'Principal': '*', 'Action': 's3:PutObjectRetention', 'Resource': 'arn:aws:s3:::%s/*' % made,
                'Condition': {'NumericGreaterThan': {'s3:object-lock-remaining-retention-days': '10'}}})
    for days, status in ((11, 403), (10, 200)):
        until = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=days)
        retention = {'Mode': 'GOVERNANCE', 'RetainUntilDate': until}
        same((days, refusal(main().put_object_retention, Bucket=made, Key='k', Retention=retention)[0]), (days, status))
        same((days, refusal(main().put_object, Bucket=made, Key='n', ObjectLockMode='GOVERNANCE', ObjectLockRetainUntilDate=until)[0]), (days, status))


CASES = [limits_of_retentions, parameters_of_listings, documents, dates, incomplete_signatures, variables_of_policies]
