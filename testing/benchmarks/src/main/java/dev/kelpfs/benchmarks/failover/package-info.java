/**
 * Measures how long clients wait when masters fail. Runs three masters and three volume servers as processes, with
 * writes from {@code curl} and the Java client, and continuous lookups. Start at
 * {@link dev.kelpfs.benchmarks.failover.Failover}; {@code benchmarks/README.md} describes the measurements.
 */
package dev.kelpfs.benchmarks.failover;
