/**
 * Measures Netty's upper bound on this machine with a handler that only sends a fixed body from memory. Result tables
 * report rates as fractions of it, so that machines can be compared.
 */
@NullMarked
package dev.kelpfs.benchmarks.ceiling;

import org.jspecify.annotations.NullMarked;
