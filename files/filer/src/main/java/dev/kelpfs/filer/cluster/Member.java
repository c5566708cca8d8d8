package dev.kelpfs.filer.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One server of a {@link Cluster}. It can be stopped and restarted on the same ports. Thread-safe. */
public final class Member {
    private final Cluster cluster;
    private final ServerFactory factory;
    private final Supplier<ServerEnvironment> environment;
    private volatile @Nullable Server server;
    private volatile @Nullable ServerAddress address;

    Member(Cluster cluster, ServerFactory factory, Supplier<ServerEnvironment> environment) {
        this.cluster = cluster;
        this.factory = factory;
        this.environment = environment;
    }

    /** Starts the server unless it is running. */
    public synchronized void start() throws IOException {
        if (server != null) return;
        Server started = factory.start(new StartContext(cluster, this, environment.get(), cluster.localVolumeServer()));
        address = started.address();
        server = started;
    }

    /** Stops the server if it is running. */
    public synchronized void stop() {
        Optional<Server> stopping = running();
        server = null;
        stopping.ifPresent(Server::close);
    }

    /** Returns the server, or empty while it is stopped. */
    public Optional<Server> running() {
        return Optional.ofNullable(server);
    }

    /** Returns the server, which must be running. */
    public Server server() {
        return running().orElseThrow();
    }

    /** Returns the server's address, which remains available while the server is stopped. */
    public ServerAddress address() {
        return lastAddress().orElseThrow();
    }

    Optional<ServerAddress> lastAddress() {
        return Optional.ofNullable(address);
    }
}
