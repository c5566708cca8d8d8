"""spark.py URI JARS ROWS: checks and appends to the shared table, then tries Spark's own features."""
import os
import sys

from pyspark.sql import SparkSession

URI, JARS, ROWS = sys.argv[1], sys.argv[2], int(sys.argv[3])
for name in [name for name in os.environ if name.startswith('AWS_')]:
    del os.environ[name]

# Also in docs/tables.md.
spark = SparkSession.builder.master('local[1]').config(map={
    'spark.jars': JARS,
    'spark.ui.enabled': 'false',
    'spark.sql.shuffle.partitions': '1',
    'spark.driver.extraJavaOptions': '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC',
    'spark.sql.extensions': 'org.apache.iceberg.spark.extensions.IcebergSparkSessionExtensions',
    'spark.sql.catalog.lake': 'org.apache.iceberg.spark.SparkCatalog',
    'spark.sql.catalog.lake.type': 'rest',
    'spark.sql.catalog.lake.uri': URI,
    'spark.sql.catalog.lake.warehouse': 'lake',
    'spark.sql.catalog.lake.credential': 'MAINKEY:main-secret'}).getOrCreate()


def ids(table):
    return sorted(row.id for row in spark.sql('SELECT id FROM lake.shop.' + table).collect())


assert ids('shared') == list(range(ROWS)), ids('shared')
spark.sql("INSERT INTO lake.shop.shared VALUES (%d, 'spark')" % ROWS)
spark.sql('CREATE TABLE lake.shop.merged USING iceberg AS SELECT * FROM lake.shop.shared WHERE id < 2')
spark.sql('MERGE INTO lake.shop.merged t USING lake.shop.shared s ON t.id = s.id WHEN NOT MATCHED THEN INSERT *')
spark.sql('CREATE VIEW lake.shop.seen AS SELECT id FROM lake.shop.merged')
spark.sql("CALL lake.system.rewrite_data_files(table => 'shop.merged', options => map('rewrite-all', 'true'))")
expired = spark.sql("CALL lake.system.expire_snapshots('shop.merged', TIMESTAMP '2999-01-01 00:00:00')").collect()[0]
assert expired.deleted_data_files_count >= 2, expired
assert ids('seen') == list(range(ROWS + 1)), ids('seen')
spark.sql('DROP VIEW lake.shop.seen')
spark.sql('DROP TABLE lake.shop.merged PURGE')
