/**
 * End-to-end benchmark harness. {@link dev.kelpfs.benchmarks.harness.Harness} starts a ceiling server, a master and a
 * volume server as local processes, loads them in turn, and prints a table of medians. Interleaving the rounds exposes
 * all of them equally to machine noise.
 */
@NullMarked
package dev.kelpfs.benchmarks.harness;

import org.jspecify.annotations.NullMarked;
