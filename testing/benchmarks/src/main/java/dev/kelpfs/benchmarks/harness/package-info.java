/**
 * End-to-end benchmark harness. {@link dev.kelpfs.benchmarks.harness.Harness} starts a Netty baseline server, a master
 * and a volume server as local processes, puts each under load in turn, and prints a table of medians. The workloads
 * are interleaved, so that machine noise affects them all equally.
 */
@NullMarked
package dev.kelpfs.benchmarks.harness;

import org.jspecify.annotations.NullMarked;
