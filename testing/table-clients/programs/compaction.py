"""compaction.py URI S3_URL: the plug-in merges what PyIceberg and DuckDB wrote and deleted, and the engines read the same rows."""
import datetime
import decimal
import sys
import time

import boto3
import chdb.session
import polars
import pyarrow

import engines

URI, S3_URL = sys.argv[1:]
catalog, duck = engines.pyiceberg(URI), engines.duck(URI)
api = boto3.client('s3tables', endpoint_url=S3_URL, region_name='us-east-1', aws_access_key_id=engines.KEY, aws_secret_access_key=engines.SECRET)
ARN = api.list_table_buckets()['tableBuckets'][0]['arn']
SCHEMA = pyarrow.schema([
    ('id', pyarrow.int64()), ('day', pyarrow.date32()), ('price', pyarrow.decimal128(9, 2)), ('at', pyarrow.timestamp('us')),
    ('tags', pyarrow.list_(pyarrow.string())), ('place', pyarrow.struct([('x', pyarrow.float64())]))])


def configure(name, status):
    api.put_table_maintenance_configuration(
        tableBucketARN=ARN, namespace='shop', name=name, type='icebergCompaction', value={'status': status})


def append(name, first):
    catalog.load_table('shop.' + name).append(pyarrow.Table.from_pylist([
        {'id': n, 'day': datetime.date(2026, 1, 1 + n % 2), 'price': decimal.Decimal(n) / 4, 'at': datetime.datetime(2026, 1, 1, n % 24),
         'tags': ['tag%d' % n] * (n % 3), 'place': {'x': n / 2} if n % 5 else None} for n in range(first, first + 10)], SCHEMA))


def compact(name, max_files):
    configure(name, 'enabled')
    deadline = time.monotonic() + 240
    while len(list(catalog.load_table('shop.' + name).scan().plan_files())) > max_files:
        status = api.get_table_maintenance_job_status(tableBucketARN=ARN, namespace='shop', name=name)['status']['icebergCompaction']
        assert status['status'] != 'Failed' and time.monotonic() < deadline, status
        time.sleep(1)


def rows(name):
    return sorted(catalog.load_table('shop.' + name).scan().to_arrow().to_pylist(), key=lambda row: row['id'])


def duck_rows(name, columns='*'):
    return duck.sql('SELECT %s FROM lake.shop.%s ORDER BY id' % (columns, name)).fetchall()


def other_ids(name):
    with chdb.session.Session() as session:
        engines.clickhouse(session, URI)
        ids = [int(line) for line in str(session.query('SELECT id FROM lake.`shop.%s` ORDER BY id' % name, 'CSV')).split()]
    assert ids == sorted(polars.scan_iceberg(catalog.load_table('shop.' + name)).collect()['id'].to_list())
    return ids


catalog.create_namespace('shop')

# Partitions, nested types and position deletes.
with catalog.create_table('shop.typed', SCHEMA).update_spec() as spec:
    spec.add_identity('day')
configure('typed', 'disabled')
for first in range(0, 60, 10):
    append('typed', first)
duck.sql('DELETE FROM lake.shop.typed WHERE id % 7 = 0')
before = rows('typed'), duck_rows('typed')
compact('typed', 2)
assert (rows('typed'), duck_rows('typed')) == before
assert other_ids('typed') == [n for n in range(60) if n % 7]

# Format version 3: deletion vectors and row lineage.
duck.sql("CREATE TABLE lake.shop.lineage (id BIGINT, note VARCHAR) WITH ('format-version' = 3)")
configure('lineage', 'disabled')
for first in range(0, 60, 10):
    duck.sql("INSERT INTO lake.shop.lineage SELECT range, 'row ' || range FROM range(%d, %d)" % (first, first + 10))
duck.sql('DELETE FROM lake.shop.lineage WHERE id % 7 = 0')
before = duck_rows('lineage', '*, _row_id, _last_updated_sequence_number')
compact('lineage', 1)
assert duck_rows('lineage', '*, _row_id, _last_updated_sequence_number') == before
assert [row['id'] for row in rows('lineage')] == [n for n in range(60) if n % 7]

# Appends during compaction.
catalog.create_table('shop.busy', SCHEMA)
for first in range(0, 200, 10):
    append('busy', first)
compact('busy', 4)
assert [row['id'] for row in rows('busy')] == [row[0] for row in duck_rows('busy')] == other_ids('busy') == list(range(200))
print('partitions, nested types, position deletes, deletion vectors, row lineage and concurrent appends')
