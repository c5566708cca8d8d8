package dev.kelpfs.serving;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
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

/** A running server of any kind. Safe for all threads. */
public final class Server implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    private final String kind;
    private final ServerAddress address;
    private final AccessControl access;
    private final ClientTls toOthers;
    private final Map<String, Integer> ports;
    private final Map<Class<?>, Object> offers;
    private final List<Runnable> onReload;
    private final List<Runnable> onLeave;
    private final AtomicBoolean left = new AtomicBoolean();
    private final StopDeadline stop;
    /** Components to close, the last one first; guarded by this. */
    @GuardedBy("this")
    private final Deque<AutoCloseable> parts;

    private Server(String kind, ServerBuilder built) {
        this.kind = kind;
        this.address = built.address();
        this.access = built.access();
        this.toOthers = built.toOthers();
        this.ports = Map.copyOf(built.ports);
        this.offers = Map.copyOf(built.offers);
        this.onReload = List.copyOf(built.onReload);
        this.onLeave = List.copyOf(built.onLeave);
        this.stop = built.stop;
        this.parts = built.parts;
    }

    /**
     * Starts a server. When this returns, its ports are open.
     *
     * @param kind its kind for messages, such as {@code volume server}
     * @throws IOException if a part cannot start or a port cannot be bound; the message is for the user, and nothing is left running
     * @throws IllegalArgumentException if a setting cannot work, for example an entry of the white list
     */
    public static Server start(String kind, ServerSettings settings, ServerEnvironment environment, Wiring wiring) throws IOException {
        ServerBuilder server = new ServerBuilder(kind, settings, environment);
        boolean complete = false;
        try {
            wiring.wire(server);
            complete = true;
        } finally {
            if (!complete) closeAll(kind, server.parts);
        }
        ServerAddress address = server.address();
        String host = settings.listeners().bindHost();
        boolean hasGrpc = server.ports.containsKey(ServerBuilder.GRPC);
        LOG.info("{} {} listening on {}, {} port {}{}", kind, address, host.isEmpty() ? "all interfaces" : host, server.protocol(),
                address.httpPort(), hasGrpc ? ", gRPC port " + address.grpcPort() : "");
        List<String> open = OpenPorts.of(kind, ListenAddresses.of(host, address.httpPort()), address.httpPort(), address.grpcPort(),
                settings.security(), !hasGrpc || environment.tls().grpc().isPresent());
        for (String port : open) LOG.warn(port);
        return new Server(kind, server);
    }

    /** How clients in this process reach other servers. */
    public ClientTls toOthers() {
        return toOthers;
    }

    /** The advertised host and the bound ports of this server. */
    public ServerAddress address() {
        return address;
    }

    /** An additional port: {@code metrics}, or one that the server has named. Empty if there is none. */
    public OptionalInt port(String name) {
        Integer port = ports.get(name);
        return port == null ? OptionalInt.empty() : OptionalInt.of(port);
    }

    /** What this server offers to others in its process, by its type; empty if it offers no such thing. */
    public <T> Optional<T> offered(Class<T> type) {
        return Optional.ofNullable(offers.get(type)).map(type::cast);
    }

    /**
     * Changes white list and token keys.
     *
     * @throws IllegalArgumentException if the white list is invalid; nothing is changed then
     */
    public void guardBy(SecuritySettings security) {
        access.replaceBy(security);
    }

    /** Runs the reload actions of this server; called at HUP, after the configuration was reloaded. */
    public void reload() {
        onReload.forEach(Runnable::run);
    }

    /**
     * Deregisters this server, which continues to serve requests, so that {@link #close} does not interrupt clients.
     * Later calls do nothing. The time in which running requests may end begins here.
     */
    public void leave() {
        stop.start();
        if (left.compareAndSet(false, true)) onLeave.forEach(Runnable::run);
    }

    /**
     * Closes all components, the last one first. Running requests are completed if they end within nine seconds, or the time that the
     * server has chosen; others are cut off. Errors are logged. Later calls do nothing.
     */
    @Override
    public synchronized void close() {
        if (parts.isEmpty()) return;
        stop.start();
        LOG.info("{} {} stopping", kind, address);
        closeAll(kind, parts);
    }

    private static void closeAll(String kind, Deque<AutoCloseable> parts) {
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (Exception failed) {
                LOG.warn("a component of the {} did not close cleanly", kind, failed);
            }
        }
    }
}
