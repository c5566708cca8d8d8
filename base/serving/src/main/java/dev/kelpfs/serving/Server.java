package dev.kelpfs.serving;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.http.HttpServer;
import dev.kelpfs.http.ListenAddresses;
import java.io.IOException;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running server of any type. Thread-safe. */
public final class Server implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    private final String kind;
    private final ServerAddress address;
    private final AccessControl access;
    private final ClientTls clientTls;
    private final Map<String, Integer> ports;
    private final Map<Class<?>, Object> offers;
    private final List<Runnable> onReload;
    private final List<Runnable> onLeave;
    private final AtomicBoolean hasLeft = new AtomicBoolean();
    private final StopDeadline stop;
    private final LoadBalancerDrain drain;
    private final List<HttpServer> httpServers;
    private volatile boolean isClosed;
    /** Components to close, in reverse order of registration. */
    @GuardedBy("this")
    private final Deque<AutoCloseable> components;

    private Server(String kind, ServerBuilder built) {
        this.kind = kind;
        this.address = built.address();
        this.access = built.access();
        this.clientTls = built.clientTls();
        this.ports = Map.copyOf(built.ports);
        this.offers = Map.copyOf(built.offers);
        this.onReload = List.copyOf(built.onReload);
        this.onLeave = List.copyOf(built.onLeave);
        this.stop = built.stop;
        this.drain = built.drain;
        this.httpServers = List.copyOf(built.httpServers);
        this.components = built.components;
    }

    /**
     * Starts a server. Its ports are open when this returns.
     *
     * @param kind the server type used in messages, such as {@code volume server}
     * @throws IOException if a component cannot start or a port cannot be bound; the message is user-facing, and
     *     nothing is left running
     * @throws IllegalArgumentException if a setting is invalid, such as a white list entry
     */
    public static Server start(String kind, ServerSettings settings, ServerEnvironment environment, Wiring wiring)
            throws IOException {
        ServerBuilder server = new ServerBuilder(kind, settings, environment);
        boolean complete = false;
        try {
            wiring.wire(server);
            complete = true;
        } finally {
            if (!complete) closeAll(kind, server.components);
        }
        ServerAddress address = server.address();
        String host = settings.listeners().bindHost();
        boolean hasGrpc = server.ports.containsKey(ServerBuilder.GRPC);
        LOG.info(
                "{} {} listening on {}, {} port {}{}",
                kind,
                address,
                host.isEmpty() ? "all interfaces" : host,
                server.protocol(),
                address.httpPort(),
                hasGrpc ? ", gRPC port " + address.grpcPort() : "");
        List<String> open = OpenPorts.of(
                kind,
                ListenAddresses.of(host, address.httpPort()),
                address.httpPort(),
                address.grpcPort(),
                settings.security(),
                !hasGrpc || environment.tls().grpc().isPresent());
        for (String port : open) LOG.warn(port);
        return new Server(kind, server);
    }

    /** Returns the credentials that clients in this process use to reach other servers. */
    public ClientTls clientTls() {
        return clientTls;
    }

    /** Returns this server's advertised host and bound ports. */
    public ServerAddress address() {
        return address;
    }

    /** Returns whether {@link #close} has been called. Never blocks. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Returns an additional port by name ({@code metrics}, or a name chosen by the server), if there is one. */
    public OptionalInt port(String name) {
        Integer port = ports.get(name);
        return port == null ? OptionalInt.empty() : OptionalInt.of(port);
    }

    /** Returns the component of the given type that this server exposes within its process, if any. */
    public <T> Optional<T> offered(Class<T> type) {
        return Optional.ofNullable(offers.get(type)).map(type::cast);
    }

    /**
     * Updates the white list and token keys.
     *
     * @throws IllegalArgumentException if the white list is invalid, in which case nothing is changed
     */
    public void updateSecurity(SecuritySettings security) {
        access.update(security);
    }

    /** Runs this server's reload actions. Called on SIGHUP, after the configuration has been reloaded. */
    public void reload() {
        onReload.forEach(Runnable::run);
    }

    /**
     * Deregisters this server while it continues to serve requests, so that {@link #close} does not disrupt clients.
     * Starts the shutdown grace period. Idempotent.
     */
    public void leave() {
        stop.start();
        if (!hasLeft.compareAndSet(false, true)) return;
        drain.begin();
        onLeave.forEach(Runnable::run);
    }

    /**
     * Closes all components in reverse order of registration. In-flight requests are aborted after a grace period,
     * which is nine seconds unless the server extends it. Errors are logged. Idempotent.
     */
    @Override
    public synchronized void close() {
        if (!isClosed) awaitDrain();
        isClosed = true;
        if (components.isEmpty()) return;
        stop.start();
        LOG.info("{} {} stopping", kind, address);
        closeAll(kind, components);
    }

    private void awaitDrain() {
        try {
            drain.await(
                    () -> httpServers.stream().mapToLong(HttpServer::requests).sum());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void closeAll(String kind, Deque<AutoCloseable> components) {
        while (!components.isEmpty()) {
            try {
                components.pop().close();
            } catch (Exception e) {
                LOG.warn("a component of the {} did not close cleanly", kind, e);
            }
        }
    }

    /** Creates the components of one server and opens its ports. */
    @FunctionalInterface
    public interface Wiring {
        /**
         * Creates the components, adds routes and services to the builder, and calls {@link ServerBuilder#listen}.
         *
         * @throws IOException if the server cannot start; the message is user-facing. Components added so far are then
         *     closed
         */
        void wire(ServerBuilder server) throws IOException;
    }
}
