"""Spark over the S3 gateway with S3A's magic committer, as docs/hadoop.md configures it."""
import json
import os
import sys

from pyspark.sql import SparkSession, functions

ENDPOINT, JARS = sys.argv[1:3]
spark = (SparkSession.builder.master('local[2]').appName('kelp')
         .config('spark.driver.host', '127.0.0.1').config('spark.driver.bindAddress', '127.0.0.1').config('spark.ui.enabled', 'false')
         .config('spark.driver.extraClassPath', JARS)
         .config('spark.hadoop.fs.s3a.endpoint', ENDPOINT)
         .config('spark.hadoop.fs.s3a.path.style.access', 'true')
         .config('spark.hadoop.fs.s3a.access.key', os.environ['AWS_ACCESS_KEY_ID'])
         .config('spark.hadoop.fs.s3a.secret.key', os.environ['AWS_SECRET_ACCESS_KEY'])
         .config('spark.hadoop.fs.s3a.committer.name', 'magic')
         .config('spark.hadoop.mapreduce.outputcommitter.factory.scheme.s3a', 'org.apache.hadoop.fs.s3a.commit.S3ACommitterFactory')
         .config('spark.sql.sources.commitProtocolClass', 'org.apache.spark.internal.io.cloud.PathOutputCommitProtocol')
         .config('spark.sql.parquet.output.committer.class', 'org.apache.spark.internal.io.cloud.BindingParquetOutputCommitter')
         .getOrCreate())
place = 's3a://spark/numbers'
numbers = spark.range(40000).select('id', (functions.col('id') % 4).alias('g'))
numbers.write.partitionBy('g').parquet(place)
numbers.where('g = 1').write.mode('append').partitionBy('g').parquet(place)
found = {row['g']: row['count'] for row in spark.read.parquet(place).groupBy('g').count().collect()}
if found != {0: 10000, 1: 20000, 2: 10000, 3: 10000}:
    sys.exit('other rows than were written: %s' % found)
java = spark.sparkContext._jvm
# Spark's own readers leave out names that begin with an underscore.
path = java.org.apache.hadoop.fs.Path(place + '/_SUCCESS')
stream = path.getFileSystem(spark.sparkContext._jsc.hadoopConfiguration()).open(path)
success = java.org.apache.commons.io.IOUtils.toString(stream, 'UTF-8')
stream.close()
if json.loads(success)['committer'] != 'magic':
    sys.exit('the magic committer was not at work: ' + success[:500])
spark.stop()
