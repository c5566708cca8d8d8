"""Runs Spark with tables, event log and streaming checkpoints on a filer. Prints the time taken for many small files."""
import pathlib
import sys
import time
import urllib.request

from pyspark.sql import SparkSession, functions

FILER, JAR = sys.argv[1:3]
SMALL_FILES = 2000


def expect(what, found, wanted):
    if found != wanted:
        sys.exit('%s: expected %s, found %s' % (what, wanted, found))


def totals(table):
    return {row['g']: row['count'] for row in table.groupBy('g').count().collect()}


# The directory of the event log must exist.
urllib.request.urlopen(urllib.request.Request(
    FILER.replace('seaweedfs', 'http') + '/events/', method='POST', headers={'Content-Length': '0'}), timeout=60).close()
spark = (SparkSession.builder.master('local[2]').appName('kelp')
         .config('spark.driver.host', '127.0.0.1').config('spark.driver.bindAddress', '127.0.0.1').config('spark.ui.enabled', 'false')
         # These three settings come from docs/hadoop.md.
         .config('spark.jars', JAR)
         .config('spark.hadoop.fs.seaweedfs.impl', 'dev.kelpfs.hadoop.KelpFileSystem')
         .config('spark.hadoop.fs.AbstractFileSystem.seaweedfs.impl', 'dev.kelpfs.hadoop.KelpAbstractFileSystem')
         .config('spark.sql.warehouse.dir', FILER + '/warehouse')
         .config('spark.eventLog.enabled', 'true').config('spark.eventLog.dir', FILER + '/events')
         .config('spark.sql.shuffle.partitions', '2').getOrCreate())

# Partitions: write, append, overwrite one, overwrite all.
numbers = spark.range(40000).select('id', (functions.col('id') % 4).alias('g'), functions.rand(1).alias('value'))
place = FILER + '/numbers'
numbers.write.partitionBy('g').parquet(place)
expect('written', totals(spark.read.parquet(place)), {0: 10000, 1: 10000, 2: 10000, 3: 10000})
numbers.where('g = 1').write.mode('append').partitionBy('g').parquet(place)
numbers.where('g = 2 and id < 400').write.mode('overwrite').option('partitionOverwriteMode', 'dynamic').partitionBy('g').parquet(place)
expect('added and overwritten', totals(spark.read.parquet(place)), {0: 10000, 1: 20000, 2: 100, 3: 10000})
expect('a column', spark.read.parquet(place).where('g = 3').agg(functions.sum('id')).first()[0], sum(range(3, 40000, 4)))
numbers.where('g = 3').write.mode('overwrite').partitionBy('g').parquet(place)
expect('all overwritten', totals(spark.read.parquet(place)), {3: 10000})

numbers.write.saveAsTable('saved')
spark.sql('insert into saved select id, 9, 0 from range(5)')
expect('a saved table', spark.sql('select count(*) from saved').first()[0], 40005)
spark.sql('drop table saved')

# Each run processes only new input, tracked by the checkpoints.
for run, rows in ((1, 10000), (2, 10000), (3, 20000)):
    if run == 3:
        numbers.where('g = 1').write.mode('append').partitionBy('g').parquet(place)
    stream = (spark.readStream.schema('id long, value double').parquet(place)
              .writeStream.format('parquet').option('checkpointLocation', FILER + '/checkpoints').trigger(availableNow=True)
              .start(FILER + '/stream'))
    stream.awaitTermination()
    expect('rows after stream %d' % run, spark.read.parquet(FILER + '/stream').count(), rows)

seconds = {}
for name, target in (('warm-up', FILER + '/small0'), ('filer', FILER + '/small'), ('disk', pathlib.Path('small').absolute().as_uri())):
    start = time.monotonic()
    spark.range(SMALL_FILES).selectExpr('id', 'id * 2').repartition(2).write.partitionBy('id').csv(target)
    seconds[name] = time.monotonic() - start
spark.stop()
print('%d small files in %.1f s, %.1f s on the local disk' % (SMALL_FILES, seconds['filer'], seconds['disk']))
