/**
 * The master's gRPC API: parses requests, delegates to other packages and renders responses and errors. Unsupported
 * methods return UNIMPLEMENTED. Start at {@link dev.kelpfs.master.rpc.SeaweedService}. Source: docs/protocol/master.md,
 * gRPC interface.
 *
 *
 * <p>{@code HeartbeatStreams} parses heartbeats and sends the responses; the topology processes their content.
 */
@NullMarked
package dev.kelpfs.master.rpc;

import org.jspecify.annotations.NullMarked;
