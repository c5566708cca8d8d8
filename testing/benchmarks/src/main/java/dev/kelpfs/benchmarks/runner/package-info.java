/**
 * The scenario runner: options, processes, rounds and the results table. Start at
 * {@link dev.kelpfs.benchmarks.runner.Runner}.
 *
 *
 * <p>{@code WrkLoad} sends a {@code Workload} in a closed loop: each connection sends its next request once the previous response is complete.
 */
@NullMarked
package dev.kelpfs.benchmarks.runner;

import org.jspecify.annotations.NullMarked;
