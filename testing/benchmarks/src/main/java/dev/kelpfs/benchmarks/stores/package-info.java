/**
 * Compares a filer's throughput on a database with that of the database's raw driver. Start at
 * {@link dev.kelpfs.benchmarks.stores.StoresScenario}.
 */
@NullMarked
package dev.kelpfs.benchmarks.stores;

import org.jspecify.annotations.NullMarked;
