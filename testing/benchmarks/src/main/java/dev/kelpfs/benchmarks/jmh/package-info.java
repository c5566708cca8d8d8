/**
 * JMH microbenchmarks for records, checksums and the index. Run them all with {@code ./bench jmh}; further arguments
 * are passed to JMH. {@code JmhIT} smoke-tests each one with a small data set.
 */
@NullMarked
package dev.kelpfs.benchmarks.jmh;

import org.jspecify.annotations.NullMarked;
