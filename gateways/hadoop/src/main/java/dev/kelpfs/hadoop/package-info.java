/**
 * The Hadoop file system backed by a filer: {@code seaweedfs://host:8888/path} for Spark, HBase, MapReduce and anything
 * else that does I/O through Hadoop. Hadoop discovers {@link dev.kelpfs.hadoop.KelpFileSystem} automatically. Its only
 * state is its connection ({@link dev.kelpfs.hadoop.Filer}), which is shared by all file systems in the JVM.
 *
 * <p>{@link dev.kelpfs.hadoop.KelpOutputStream} writes an open file and {@link dev.kelpfs.hadoop.KelpInputStream} reads
 * one. User documentation is in docs/hadoop.md. Compiled for Java 17, which Hadoop applications run on.
 */
@NullMarked
package dev.kelpfs.hadoop;

import org.jspecify.annotations.NullMarked;
