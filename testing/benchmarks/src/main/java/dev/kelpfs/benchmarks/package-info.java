/**
 * Kelp benchmarks, which report results relative to baselines on the same machine.
 *
 * <p>{@link dev.kelpfs.benchmarks.runner} runs the {@link dev.kelpfs.benchmarks.scenarios} and prints their results,
 * {@link dev.kelpfs.benchmarks.runner.WrkLoad} generates the requests, and
 * {@link dev.kelpfs.benchmarks.jmh} contains microbenchmarks. None of this code ships in a
 * server.
 */
@NullMarked
package dev.kelpfs.benchmarks;

import org.jspecify.annotations.NullMarked;
