package dev.kelpfs.filer.cluster;

import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.FilerServer;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.MasterServer;
import dev.kelpfs.serving.Server;
import dev.kelpfs.volume.VolumeServer;
import dev.kelpfs.volume.VolumeServerConfig;
import java.io.IOException;
import java.util.Optional;

/** Starts the server of a cluster {@link Member}, once per start or restart. Gateways implement it with a lambda. */
@FunctionalInterface
public interface ServerFactory {
    /**
     * Starts the server.
     *
     * @throws IOException if it cannot start; the message is shown to the user
     */
    Server start(StartContext context) throws IOException;

    /**
     * Returns a factory whose server reaches the cluster's volume servers only over the network, as if in a separate
     * process.
     */
    default ServerFactory withoutLocalVolumes() {
        return context ->
                start(new StartContext(context.cluster(), context.member(), context.environment(), Optional.empty()));
    }

    static ServerFactory master(MasterConfig config) {
        return context -> {
            Server server =
                    MasterServer.start(config.withListeners(context.listeners(config.server())), context.environment());
            context.cluster().master = context.member();
            return server;
        };
    }

    static ServerFactory volumeServer(VolumeServerConfig config) {
        return context -> {
            Server server =
                    VolumeServer.start(config.withListeners(context.listeners(config.server())), context.environment());
            context.cluster().volumeServer = context.member();
            return server;
        };
    }

    /**
     * Returns a factory for a filer that calls the cluster's volume server in-process and exposes its file tree to
     * gateways.
     *
     * @param beforeListening runs after the metadata store is open and before the ports are bound
     */
    static ServerFactory filer(FilerConfig config, Runnable beforeListening) {
        return context -> FilerServer.start(
                config.withListeners(context.listeners(config.server())),
                context.environment(),
                files -> {
                    beforeListening.run();
                    context.cluster().filer = context.member();
                    context.cluster().files = files;
                },
                context.localVolumeServer());
    }
}
