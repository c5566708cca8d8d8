/**
 * Cold read benchmark: compares the regular volume server, whose event loops offload disk I/O to other threads, with
 * one whose event loops block on it. Start at {@link dev.kelpfs.benchmarks.cold.ColdHarness}.
 */
@NullMarked
package dev.kelpfs.benchmarks.cold;

import org.jspecify.annotations.NullMarked;
