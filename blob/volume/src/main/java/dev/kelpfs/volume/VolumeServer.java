package dev.kelpfs.volume;

import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import java.io.IOException;

/**
 * Starts volume servers. A server handles reads and writes immediately, even if no master is reachable. Problems are
 * reported through health checks and the status endpoint and do not stop the server.
 */
public final class VolumeServer {
    /** The name of the read-only port, for {@link Server#port}. */
    public static final String PUBLIC_PORT = "public";

    private VolumeServer() {}

    /**
     * Opens the directories and starts listening. When this returns, every mounted volume is being served; the master
     * receives the volume list as soon as it responds.
     *
     * <p>{@link Server#leave} deregisters the server from the master, {@link Server#reload} mounts volumes whose files
     * were added to the directories, and {@link Server#close} syncs and closes the volumes.
     *
     * @throws IOException if no directory is usable, any directory is unusable on the first start, or an address cannot
     *     be bound; nothing is left running
     * @throws IllegalArgumentException if a setting is invalid, such as a white list entry
     */
    public static Server start(VolumeServerConfig config, ServerEnvironment environment) throws IOException {
        return Server.start(
                "volume server", config.server(), environment, server -> new VolumeServerParts(config, server).start());
    }
}
