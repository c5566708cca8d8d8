package dev.kelpfs.filer.cluster;

import dev.kelpfs.filesystem.local.LocalFiles;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.serving.ServerSettings;
import java.util.Optional;

/**
 * Gives a starting server access to the rest of its cluster.
 *
 * @param localVolumeServer the volume server that a filer may call in-process
 */
public record StartContext(
        Cluster cluster, Member member, ServerEnvironment environment, Optional<Server> localVolumeServer) {
    /** Returns the file tree of the cluster's filer, which must have started. */
    public LocalFiles files() {
        return cluster.files();
    }

    /** Returns the configured listeners. On a restart, the member's previous ports are reused. */
    public Listeners listeners(ServerSettings configured) {
        Listeners listeners = configured.listeners();
        return member.lastAddress()
                .map(address -> new Listeners(
                        listeners.bindHost(),
                        address.httpPort(),
                        address.grpcPort(),
                        listeners.metricsHost(),
                        listeners.metricsPort(),
                        listeners.localSocket()))
                .orElse(listeners);
    }
}
