/**
 * Test support for all modules: reproducible seeds, condition polling, and directories that are kept after a failure.
 * {@link dev.kelpfs.testkit.net} provides ports and a TCP proxy, {@link dev.kelpfs.testkit.process} real processes, and
 * {@link dev.kelpfs.testkit.database} real databases.
 *
 * <p>On the class path, {@code /fixtures/storage} holds volumes written by SeaweedFS and its response for every file in
 * them, and {@code /fixtures/cluster} holds state left by its masters and filers; their READMEs describe the layout.
 *
 * <p>Start at {@link dev.kelpfs.testkit.Await} and {@link dev.kelpfs.testkit.Seed}. This module depends only on
 * {@code core} and is used only in test scope and by the benchmarks, so it may use the real clock and file system.
 */
@NullMarked
package dev.kelpfs.testkit;

import org.jspecify.annotations.NullMarked;
