/**
 * gRPC servers and channels, used by all servers and the client: message limits, keepalive, request ids, reflection,
 * and process-wide threads. Start with {@link RpcServer} for serving and {@link RpcChannels} for calling.
 *
 * <p>The limits match those of SeaweedFS (docs/protocol/master.md, gRPC transport), so either side may be a SeaweedFS
 * process. The module targets Java 17 because the client uses it; servers supply a virtual thread executor.
 */
@NullMarked
package dev.kelpfs.rpc;

import org.jspecify.annotations.NullMarked;
