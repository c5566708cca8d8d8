/**
 * Measures Netty's maximum throughput on this machine with a handler that only sends a fixed body from memory. Result
 * tables report rates as fractions of this baseline, so that results from different machines can be compared.
 */
@NullMarked
package dev.kelpfs.benchmarks.ceiling;

import org.jspecify.annotations.NullMarked;
