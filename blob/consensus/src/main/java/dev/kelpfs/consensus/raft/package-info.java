/**
 * Replicates the masters' state as a log, using a Raft library. Start with {@link dev.kelpfs.consensus.raft.RaftLog}.
 *
 * <p>The library's messages travel over the masters' existing gRPC ports
 * ({@link dev.kelpfs.consensus.raft.RaftTransportService}, {@code GrpcTransport}). No library type escapes this
 * package.
 */
@NullMarked
package dev.kelpfs.consensus.raft;

import org.jspecify.annotations.NullMarked;
