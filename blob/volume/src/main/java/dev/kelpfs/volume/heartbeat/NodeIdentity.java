package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.wire.master.Heartbeat;

/**
 * The identity this server reports in its heartbeats.
 *
 * @param host the advertised host, which together with the port forms the server's address
 * @param nodeId a stable id; defaults to {@code host:port}
 */
public record NodeIdentity(
        String host, int port, int grpcPort, String publicUrl, String nodeId, String dataCenter, String rack) {

    /** Starts a delta message for volumes added or removed between full heartbeats. */
    Heartbeat.Builder deltaBuilder() {
        return Heartbeat.newBuilder()
                .setIp(host)
                .setPort(port)
                .setDataCenter(dataCenter)
                .setRack(rack);
    }

    /** Starts a full heartbeat, without volumes. */
    Heartbeat.Builder fullBuilder() {
        return deltaBuilder().setGrpcPort(grpcPort).setPublicUrl(publicUrl).setId(nodeId);
    }

    /**
     * Returns the final heartbeat of a graceful shutdown. It lists no directories, which lets masters distinguish it
     * from a node that lost its volumes.
     */
    Heartbeat deregistration() {
        return deltaBuilder().setPublicUrl(publicUrl).setHasNoVolumes(true).build();
    }
}
