"""DuckDB writes partitioned Parquet and reads it with a glob. Without virtual-hosted bucket names, url_style must be 'path'."""
import os
import pathlib

import boto3
import duckdb
import duckdb_extension_httpfs

boto3.client('s3').create_bucket(Bucket='duck')
database = duckdb.connect()
# The extension comes from PyPI, because DuckDB's repository may be unreachable.
extension = next(pathlib.Path(duckdb_extension_httpfs.__file__).parent.rglob('httpfs.duckdb_extension'))
database.execute("load '%s'" % extension)
database.execute("""create secret (type s3, key_id '%s', secret '%s', endpoint '%s', url_style 'path', use_ssl false)""" % (
    os.environ['AWS_ACCESS_KEY_ID'], os.environ['AWS_SECRET_ACCESS_KEY'], os.environ['AWS_ENDPOINT_URL'].split('//')[1]))
database.execute("""copy (select range as number, range % 3 as part from range(100000))
    to 's3://duck/numbers' (format parquet, partition_by (part))""")
found = database.execute("select sum(number), count(distinct part) from read_parquet('s3://duck/numbers/*/*.parquet')").fetchone()
assert found == (4999950000, 3), found
