/**
 * Storage engine benchmarks on real files, without a server. {@code ./bench storage} prints the results table. Start at
 * {@link dev.kelpfs.benchmarks.storage.StorageScenario}.
 */
@NullMarked
package dev.kelpfs.benchmarks.storage;

import org.jspecify.annotations.NullMarked;
