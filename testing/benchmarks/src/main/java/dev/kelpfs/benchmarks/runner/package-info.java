/**
 * The scenario runner: options, processes, rounds and the results table. Start at
 * {@link dev.kelpfs.benchmarks.runner.Runner}.
 */
@NullMarked
package dev.kelpfs.benchmarks.runner;

import org.jspecify.annotations.NullMarked;
