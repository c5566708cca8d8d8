package dev.kelpfs.serving;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.http.ListenAddresses;
import dev.kelpfs.http.WhiteList;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the HTTP and gRPC ports of a server that is not ready yet to an active server of the same type. Connections
 * are proxied byte for byte. The target only sees this host's address, so the white list is enforced here. Thread-safe.
 */
public final class ForwardedPorts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardedPorts.class);
    private static final int MAX_CONNECTIONS = 5000;
    private static final int CONNECT_MILLIS = 5000;
    private static final long ACCEPT_BACKOFF_MILLIS = 100;
    private static final Duration LINGER = Duration.ofSeconds(10);

    private volatile WhiteList whiteList;
    private final List<ServerSocket> listening = new CopyOnWriteArrayList<>();
    private final List<Thread> accepting = new CopyOnWriteArrayList<>();
    /** The sockets on both sides of each connection, with the connection's target. */
    private final Map<Socket, ServerAddress> open = new ConcurrentHashMap<>();

    private final Semaphore slots = new Semaphore(MAX_CONNECTIONS);
    private volatile ServerAddress target;
    private volatile boolean isClosed;

    private ForwardedPorts(WhiteList whiteList, ServerAddress target) {
        this.whiteList = whiteList;
        this.target = target;
    }

    /**
     * Binds the ports and starts forwarding.
     *
     * @throws IOException if a port cannot be bound; the message names it, and no port is left open
     */
    public static ForwardedPorts open(ServerSettings settings, ServerAddress target) throws IOException {
        ForwardedPorts ports =
                new ForwardedPorts(WhiteList.of(settings.security().whiteList()), target);
        Listeners listeners = settings.listeners();
        try {
            ports.listen(listeners.bindHost(), listeners.httpPort(), ServerAddress::httpPort);
            ports.listen(listeners.bindHost(), listeners.grpcPort(), ServerAddress::grpcPort);
            return ports;
        } catch (IOException e) {
            ports.close();
            throw e;
        }
    }

    /**
     * Changes the target and closes all connections to the previous one. It may be paused or cut off, in which case its
     * clients would wait instead of reconnecting.
     */
    public void setTarget(ServerAddress changed) {
        if (changed.equals(target)) return;
        target = changed;
        open.forEach((socket, peer) -> {
            if (!peer.equals(changed)) close(socket);
        });
    }

    public ServerAddress target() {
        return target;
    }

    /** Applies a new white list to later connections. */
    public void updateSecurity(SecuritySettings security) {
        whiteList = WhiteList.of(security.whiteList());
    }

    private void listen(String host, int port, ToIntFunction<ServerAddress> targetPort) throws IOException {
        List<InetSocketAddress> addresses = new ArrayList<>(ListenAddresses.of(host, port));
        addresses.addAll(ListenAddresses.additionalLoopback(addresses));
        for (InetSocketAddress address : addresses) {
            ServerSocket socket = new ServerSocket();
            listening.add(socket);
            try {
                socket.bind(address);
            } catch (IOException e) {
                throw new IOException("cannot listen on " + address + ": " + e.getMessage(), e);
            }
            accepting.add(Thread.ofVirtual().name("kelp-forward-" + port).start(() -> accept(socket, targetPort)));
        }
    }

    private void accept(ServerSocket socket, ToIntFunction<ServerAddress> targetPort) {
        try {
            while (!isClosed) {
                slots.acquire();
                Thread.ofVirtual().name("kelp-forward").start(acceptNext(socket, targetPort));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Blocks until a connection arrives, and returns the task that forwards it. */
    private Runnable acceptNext(ServerSocket socket, ToIntFunction<ServerAddress> targetPort)
            throws InterruptedException {
        try {
            Socket client = socket.accept();
            return () -> {
                forward(client, targetPort);
                slots.release();
            };
        } catch (IOException e) {
            // accept() can fail temporarily, for example with too many open files, so back off and retry.
            if (!isClosed) LOG.warn("{} failed to accept a connection: {}", socket, e.getMessage());
            Thread.sleep(ACCEPT_BACKOFF_MILLIS);
            return slots::release;
        }
    }

    private void forward(Socket client, ToIntFunction<ServerAddress> targetPort) {
        ServerAddress currentTarget = target;
        Socket server = new Socket();
        try (client;
                server) {
            open.put(client, currentTarget);
            open.put(server, currentTarget);
            // Check after registering the sockets, so that a concurrent close() or setTarget() cannot miss them.
            if (isClosed || !currentTarget.equals(target) || !whiteList.allows(client.getInetAddress())) return;
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            server.connect(
                    new InetSocketAddress(currentTarget.host(), targetPort.applyAsInt(currentTarget)), CONNECT_MILLIS);
            Thread requests = Thread.ofVirtual().name("kelp-forward-requests").start(() -> copy(client, server));
            copy(server, client);
            // Linger before closing: a client that is still sending would get a TCP reset and lose the end of the
            // response.
            requests.join(LINGER);
        } catch (IOException | RuntimeException failure) {
            LOG.debug("failed to forward a connection to {}", currentTarget, failure);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            open.remove(client);
            open.remove(server);
        }
    }

    /**
     * Copies one direction of a connection until EOF, then half-closes the destination. On failure, closes both
     * sockets.
     */
    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            close(from);
            close(to);
        }
    }

    private static void close(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception e) {
            LOG.debug("failed to close a socket", e);
        }
    }

    /** Releases the ports and closes all connections. */
    @Override
    public void close() {
        isClosed = true;
        listening.forEach(ForwardedPorts::close);
        open.keySet().forEach(ForwardedPorts::close);
        // A port is only released once the thread blocked in accept has returned.
        accepting.forEach(Thread::interrupt);
        for (Thread thread : accepting) Interrupts.join(thread, LINGER);
    }
}
