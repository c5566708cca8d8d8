/**
 * Closed-loop HTTP load over keep-alive connections: each connection sends its next request once the previous response
 * is complete. A {@link dev.kelpfs.benchmarks.load.Workload} defines the requests and a
 * {@link dev.kelpfs.benchmarks.load.WrkLoad} sends them.
 */
@NullMarked
package dev.kelpfs.benchmarks.load;

import org.jspecify.annotations.NullMarked;
