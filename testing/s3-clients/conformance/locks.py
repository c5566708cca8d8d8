"""Object lock: retention, legal holds, and bucket defaults."""
import datetime

from world import bucket, main, refusal, same, send

DAY = datetime.timedelta(days=1)


def later(days=1):
    return datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0) + days * DAY


def locked():
    return bucket(ObjectLockEnabledForBucket=True)


def configuration(unit='Days', number=1, mode='GOVERNANCE'):
    return {'ObjectLockEnabled': 'Enabled', 'Rule': {'DefaultRetention': {'Mode': mode, unit: number}}}


def settings():
    made = locked()
    same(main().get_bucket_versioning(Bucket=made)['Status'], 'Enabled')
    same(main().get_object_lock_configuration(Bucket=made)['ObjectLockConfiguration'], {'ObjectLockEnabled': 'Enabled'})
    for wanted in (configuration(), configuration('Years', 1, 'COMPLIANCE')):
        main().put_object_lock_configuration(Bucket=made, ObjectLockConfiguration=wanted)
        same(main().get_object_lock_configuration(Bucket=made)['ObjectLockConfiguration'], wanted)
    both = configuration()
    both['Rule']['DefaultRetention']['Years'] = 1
    for wrong, code in ((both, 'MalformedXML'), (configuration('Days', 0), 'InvalidRetentionPeriod'),
                        (configuration('Years', -1), 'InvalidRetentionPeriod'), (configuration(mode='abc'), 'MalformedXML'),
                        ({**configuration(), 'ObjectLockEnabled': 'Disabled'}, 'MalformedXML')):
        same((wrong, refusal(main().put_object_lock_configuration, Bucket=made, ObjectLockConfiguration=wrong)), (wrong, (400, code)))
    same(refusal(main().put_bucket_versioning, Bucket=made, VersioningConfiguration={'Status': 'Suspended'}), (409, 'InvalidBucketState'))
    plain = bucket()
    same(refusal(main().put_object_lock_configuration, Bucket=plain, ObjectLockConfiguration=configuration()), (409, 'InvalidBucketState'))
    same(refusal(main().get_object_lock_configuration, Bucket=plain), (404, 'ObjectLockConfigurationNotFoundError'))
    main().put_bucket_versioning(Bucket=plain, VersioningConfiguration={'Status': 'Enabled'})
    same(refusal(main().put_object_lock_configuration, Bucket=plain, ObjectLockConfiguration=configuration()), (200, ''))


def defaults():
    made = locked()
    main().put_object_lock_configuration(Bucket=made, ObjectLockConfiguration=configuration())
    version = main().put_object(Bucket=made, Key='k', Body=b'x')['VersionId']
    head = main().head_object(Bucket=made, Key='k')
    same((head['ObjectLockMode'], abs(head['ObjectLockRetainUntilDate'] - later()) < datetime.timedelta(minutes=5)), ('GOVERNANCE', True))
    same(refusal(main().delete_object, Bucket=made, Key='k', VersionId=version), (403, 'AccessDenied'))
    same(refusal(main().delete_object, Bucket=made, Key='k'), (204, ''))
    same(refusal(main().delete_object, Bucket=made, Key='k', VersionId=version, BypassGovernanceRetention=True), (204, ''))


def retention():
    made = locked()
    version = main().put_object(Bucket=made, Key='k', Body=b'x')['VersionId']
    same(refusal(main().get_object_retention, Bucket=made, Key='k'), (404, 'NoSuchObjectLockConfiguration'))

    def put(mode='GOVERNANCE', until=None, **more):
        return refusal(main().put_object_retention, Bucket=made, Key='k', Retention={'Mode': mode, 'RetainUntilDate': until or later(2)}, **more)
    same(put('governance'), (400, 'MalformedXML'))
    same(put('abc'), (400, 'MalformedXML'))
    same(put(until=later(-1)), (400, 'InvalidArgument'))
    until = later(3)
    same(put(until=until), (200, ''))
    same(main().get_object_retention(Bucket=made, Key='k')['Retention'], {'Mode': 'GOVERNANCE', 'RetainUntilDate': until})
    same(main().get_object_retention(Bucket=made, Key='k', VersionId=version)['Retention']['Mode'], 'GOVERNANCE')
    same(put(until=later(4)), (200, ''))
    same(put(until=later(1)), (403, 'AccessDenied'))
    same(put(until=later(1), BypassGovernanceRetention=True), (200, ''))
    same(put('COMPLIANCE', later(2)), (403, 'AccessDenied'))
    same(refusal(main().delete_object, Bucket=made, Key='k', VersionId=version), (403, 'AccessDenied'))
    found = main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'k', 'VersionId': version}]})
    same([each['Code'] for each in found['Errors']], ['AccessDenied'])
    found = main().delete_objects(Bucket=made, Delete={'Objects': [{'Key': 'k', 'VersionId': version}]}, BypassGovernanceRetention=True)
    same('Errors' in found, False)
    version = main().put_object(
        Bucket=made, Key='k', Body=b'x', ObjectLockMode='COMPLIANCE', ObjectLockRetainUntilDate=later())['VersionId']
    same(main().get_object(Bucket=made, Key='k')['ObjectLockMode'], 'COMPLIANCE')
    same(refusal(main().delete_object, Bucket=made, Key='k', VersionId=version, BypassGovernanceRetention=True), (403, 'AccessDenied'))
    same(put('GOVERNANCE', later(5), BypassGovernanceRetention=True), (403, 'AccessDenied'))
    same(refusal(main().put_object, Bucket=made, Key='n', Body=b'x', ObjectLockMode='GOVERNANCE')[0], 400)
    same(refusal(main().put_object, Bucket=made, Key='n', Body=b'x', ObjectLockMode='GOVERNANCE', ObjectLockRetainUntilDate=later(-1))[0], 400)


def holds():
    made = locked()
    version = main().put_object(Bucket=made, Key='k', Body=b'x')['VersionId']
    for status in ('ON', 'OFF', 'ON'):
        same(refusal(main().put_object_legal_hold, Bucket=made, Key='k', LegalHold={'Status': status}), (200, ''))
        same(main().get_object_legal_hold(Bucket=made, Key='k')['LegalHold'], {'Status': status})
        same(main().head_object(Bucket=made, Key='k')['ObjectLockLegalHoldStatus'], status)
    same(refusal(main().put_object_legal_hold, Bucket=made, Key='k', LegalHold={'Status': 'abc'}), (400, 'MalformedXML'))
    for bypass in (True, False):
        same(refusal(main().delete_object, Bucket=made, Key='k', VersionId=version, BypassGovernanceRetention=bypass), (403, 'AccessDenied'))
    main().put_object_legal_hold(Bucket=made, Key='k', LegalHold={'Status': 'OFF'})
    same(refusal(main().delete_object, Bucket=made, Key='k', VersionId=version), (204, ''))
    version = main().put_object(Bucket=made, Key='k', Body=b'x', ObjectLockLegalHoldStatus='ON')['VersionId']
    same(refusal(main().delete_object, Bucket=made, Key='k', VersionId=version), (403, 'AccessDenied'))
    main().put_object_legal_hold(Bucket=made, Key='k', LegalHold={'Status': 'OFF'})


def without_lock():
    made = bucket()
    main().put_object(Bucket=made, Key='k', Body=b'x')
    for call, arguments in (
            (main().put_object_retention, {'Retention': {'Mode': 'GOVERNANCE', 'RetainUntilDate': later()}}),
            (main().get_object_retention, {}), (main().get_object_legal_hold, {}),
            (main().put_object_legal_hold, {'LegalHold': {'Status': 'ON'}})):
        same((call.__name__, refusal(call, Bucket=made, Key='k', **arguments)), (call.__name__, (400, 'InvalidRequest')))
    same(refusal(main().put_object, Bucket=made, Key='k', Body=b'x', ObjectLockLegalHoldStatus='ON'), (400, 'InvalidRequest'))


def uploads_in_parts():
    made = locked()
    until = later()
    begun = main().create_multipart_upload(
        Bucket=made, Key='k', ObjectLockMode='GOVERNANCE', ObjectLockRetainUntilDate=until, ObjectLockLegalHoldStatus='ON')['UploadId']
    part = main().upload_part(Bucket=made, Key='k', UploadId=begun, PartNumber=1, Body=b'x')['ETag']
    main().complete_multipart_upload(
        Bucket=made, Key='k', UploadId=begun, MultipartUpload={'Parts': [{'PartNumber': 1, 'ETag': part}]})
    head = main().head_object(Bucket=made, Key='k')
    same((head['ObjectLockMode'], head['ObjectLockRetainUntilDate'], head['ObjectLockLegalHoldStatus']), ('GOVERNANCE', until, 'ON'))
    same(send('HEAD', '/%s/k' % made).headers['x-amz-object-lock-mode'], 'GOVERNANCE')


CASES = [settings, defaults, retention, holds, without_lock, uploads_in_parts]
