package dev.kelpfs.filer.cluster;

import dev.kelpfs.core.Durability;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.volume.DataDirectorySettings;
import dev.kelpfs.volume.VolumeServerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Starts a {@link Cluster}. Members start in the order they were added: master, volume servers, filer, gateways. The
 * static methods create members on free loopback ports, for this builder or for {@link Cluster#add}. Not thread-safe.
 */
public final class ClusterBuilder {
    public static final String HOST = "127.0.0.1";
    /** Settings for a server on free loopback ports. */
    public static final ServerSettings LOOPBACK = new ServerSettings(HOST, Listeners.ephemeral(HOST));

    private static final int MAX_VOLUMES = 100;

    private record Entry(ServerFactory factory, Supplier<ServerEnvironment> environment) {}

    private final Supplier<ServerEnvironment> defaultEnvironment;
    private final List<Entry> entries = new ArrayList<>();

    public ClusterBuilder(Supplier<ServerEnvironment> defaultEnvironment) {
        this.defaultEnvironment = defaultEnvironment;
    }

    public ClusterBuilder add(ServerFactory factory) {
        return add(factory, defaultEnvironment);
    }

    /** Adds a member with a dedicated environment, for example with a disk that injects faults. */
    public ClusterBuilder add(ServerFactory factory, Supplier<ServerEnvironment> environment) {
        entries.add(new Entry(factory, environment));
        return this;
    }

    /** Starts all members. If one fails, those already started are stopped. */
    public Cluster start() throws IOException {
        Cluster cluster = new Cluster();
        boolean started = false;
        try {
            for (Entry entry : entries) cluster.add(entry.factory(), entry.environment());
            started = true;
            return cluster;
        } finally {
            if (!started) cluster.close();
        }
    }

    public static ServerFactory master(Path directory, UnaryOperator<MasterConfig> customizer) {
        return ServerFactory.master(
                customizer.apply(MasterConfig.defaults(HOST, directory).withListeners(LOOPBACK.listeners())));
    }

    /** Returns a volume server that registers with the cluster's master. The directory must exist. */
    public static ServerFactory volumeServer(Path directory, UnaryOperator<VolumeServerConfig> customizer) {
        return context -> ServerFactory.volumeServer(customizer.apply(VolumeServerConfig.defaults(
                                HOST,
                                List.of(DataDirectorySettings.of(directory).withMaxVolumes(MAX_VOLUMES)))
                        .withListeners(LOOPBACK.listeners())
                        .with(VolumeServerConfig.MASTERS, masters(context))
                        .with(VolumeServerConfig.PRE_STOP, Duration.ZERO)))
                .start(context);
    }

    /** Returns a filer that registers with the cluster's master and stores its metadata in the directory, with relaxed durability. */
    public static ServerFactory filer(Path directory, UnaryOperator<FilerConfig> customizer) {
        return context -> ServerFactory.filer(
                        customizer.apply(FilerConfig.of(LOOPBACK, masters(context), directory)
                                .with(FilerConfig.DURABILITY, Durability.RELAXED)),
                        () -> {})
                .start(context);
    }

    private static List<ServerAddress> masters(StartContext context) {
        return List.of(context.cluster().master().address());
    }
}
