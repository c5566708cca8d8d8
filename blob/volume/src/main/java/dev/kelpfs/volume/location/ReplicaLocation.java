package dev.kelpfs.volume.location;

import dev.kelpfs.core.ServerAddress;

/**
 * A server that hosts a replica of a volume.
 *
 * @param address the address used by other servers: admin HTTP port and gRPC port
 * @param publicUrl the {@code host:port} used by clients
 */
public record ReplicaLocation(ServerAddress address, String publicUrl, String dataCenter) {
    /** Returns the {@code host:port} that identifies the server. */
    public String url() {
        return address.http();
    }
}
