"""features.py URI S3_URL: transactions, format version 3, SigV4 and the S3 Tables API."""
import sys

import boto3
from pyiceberg.catalog.rest import RestCatalog

import engines

URI, S3_URL = sys.argv[1:]

with engines.duck(URI) as duck:
    duck.sql('CREATE SCHEMA lake.features')
    duck.sql('CREATE TABLE lake.features.a AS SELECT range AS id FROM range(3)')
    duck.sql("CREATE TABLE lake.features.b (id BIGINT) WITH ('format-version' = 3)")
    duck.sql('BEGIN; INSERT INTO lake.features.a VALUES (3); INSERT INTO lake.features.b FROM range(5); COMMIT')
    duck.sql('DELETE FROM lake.features.b WHERE id = 1')
    counts = duck.sql('SELECT (SELECT count(*) FROM lake.features.a), (SELECT count(*) FROM lake.features.b)').fetchall()
    assert counts == [(4, 4)], counts

signed = RestCatalog('lake', uri=URI, warehouse='lake', **{
    'rest.sigv4-enabled': 'true', 'rest.signing-region': 'us-east-1',
    'client.access-key-id': engines.KEY, 'client.secret-access-key': engines.SECRET, 'client.region': 'us-east-1'})
signed.create_namespace(('features', 'nested'))
assert signed.load_namespace_properties(('features', 'nested')) == {'location': 's3://lake/features.nested'}
assert signed.load_table('features.b').format_version == 3

api = boto3.client('s3tables', endpoint_url=S3_URL, region_name='us-east-1', aws_access_key_id=engines.KEY, aws_secret_access_key=engines.SECRET)
arn = api.create_table_bucket(name='from-boto3')['arn']
api.create_namespace(tableBucketARN=arn, namespace=['shop'])
name = {'tableBucketARN': arn, 'namespace': 'shop', 'name': 'orders'}
created = api.create_table(**name, format='ICEBERG', metadata={'iceberg': {
    'schema': {'fields': [{'id': 1, 'name': 'id', 'type': 'long', 'required': True}, {'id': 2, 'name': 'price', 'type': 'decimal(9,2)'}]},
    'partitionSpec': {'fields': [{'sourceId': 1, 'transform': 'bucket[4]', 'name': 'part'}]},
    'writeOrder': {'orderId': 1, 'fields': [{'sourceId': 1, 'transform': 'identity', 'direction': 'asc', 'nullOrder': 'nulls-first'}]}}})
table = RestCatalog('other', uri=URI, warehouse=arn, credential=engines.KEY + ':' + engines.SECRET).load_table('shop.orders')
assert (table.schema().column_names, len(table.spec().fields), len(table.sort_order().fields)) == (['id', 'price'], 1, 1)
assert api.get_table(tableArn=created['tableARN'])['metadataLocation'] == table.metadata_location
api.put_table_maintenance_configuration(**name, type='icebergSnapshotManagement', value={
    'status': 'enabled', 'settings': {'icebergSnapshotManagement': {'minSnapshotsToKeep': 2}}})
settings = api.get_table_maintenance_configuration(**name)['configuration']['icebergSnapshotManagement']['settings']
assert settings['icebergSnapshotManagement'] == {'minSnapshotsToKeep': 2, 'maxSnapshotAgeHours': 168}, settings
api.rename_table(**name, newName='sales')
assert [each['name'] for each in api.list_tables(tableBucketARN=arn)['tables']] == ['sales']
try:
    api.get_table(**name)
    sys.exit('the old name still exists')
except api.exceptions.NotFoundException:
    pass
api.delete_table(**dict(name, name='sales'))
api.delete_namespace(tableBucketARN=arn, namespace='shop')
api.delete_table_bucket(tableBucketARN=arn)
print('a transaction over two tables, format version 3, SigV4, the S3 Tables API')
