package dev.kelpfs.testkit.net;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy between two named parties that simulates network faults. One proxy carries the connections that
 * {@code sender} opens to {@code receiver}; a partition needs two, one per direction. Thread-safe. Connections run on
 * dedicated virtual threads.
 */
public final class TcpProxy implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 2_000;
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private final String sender;
    private final String receiver;
    private final InetSocketAddress listen;
    private final InetSocketAddress target;
    private final Gate toReceiver = new Gate();
    private final Gate toSender = new Gate();
    private final Set<ProxiedConnection> connections = ConcurrentHashMap.newKeySet();
    private final Semaphore permits = new Semaphore(MAX_CONNECTIONS);
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong cuts = new AtomicLong();

    /** The active listener, or null while new connections are being refused. */
    @GuardedBy("this")
    private @Nullable Listener listener;

    private TcpProxy(String sender, String receiver, ServerSocket server, InetSocketAddress target) {
        this.sender = sender;
        this.receiver = receiver;
        this.listen = (InetSocketAddress) server.getLocalSocketAddress();
        this.target = target;
    }

    /**
     * Starts listening and forwarding all traffic.
     *
     * @param sender name of the side that connects to this proxy, for messages
     * @param receiver name of the side that listens at {@code target}
     * @param listen the listen address; port 0 selects any free port
     */
    public static TcpProxy start(String sender, String receiver, InetSocketAddress listen, InetSocketAddress target)
            throws IOException {
        ServerSocket server = bind(listen);
        TcpProxy proxy = new TcpProxy(sender, receiver, server, target);
        synchronized (proxy) {
            proxy.listener = proxy.acceptFrom(server);
        }
        return proxy;
    }

    /** Returns the address to which the sender connects. */
    public InetSocketAddress address() {
        return listen;
    }

    /** Returns the total number of accepted connections. */
    public long acceptedConnections() {
        return accepted.get();
    }

    /** Returns the number of open connections. */
    public int openConnections() {
        return connections.size();
    }

    /** Sets the sender-to-receiver forwarding mode, for both current and future connections. */
    public void toReceiver(Flow flow) {
        toReceiver.set(flow);
    }

    /** Sets the receiver-to-sender forwarding mode. */
    public void toSender(Flow flow) {
        toSender.set(flow);
    }

    /** Sets the forwarding mode for both directions. */
    public void setBoth(Flow flow) {
        toReceiver.set(flow);
        toSender.set(flow);
    }

    /** Resets every open connection: both ends see ECONNRESET. New ones are still accepted. */
    public void cut() {
        cuts.incrementAndGet();
        connections.forEach(ProxiedConnection::reset);
    }

    /** Refuses new connections (ECONNREFUSED). Open ones are unaffected. */
    public synchronized void refuseNew() {
        if (listener == null) return;
        listener.close();
        listener = null;
    }

    /** Resumes accepting connections at the same address. */
    public synchronized void acceptNew() throws IOException {
        if (listener == null) listener = acceptFrom(bind(listen));
    }

    @Override
    public void close() {
        refuseNew();
        setBoth(Flow.DROP);
        cut();
    }

    @Override
    public String toString() {
        return "proxy " + sender + " -> " + receiver + " (" + listen + " -> " + target + ")";
    }

    private static ServerSocket bind(InetSocketAddress address) throws IOException {
        ServerSocket server = new ServerSocket();
        try {
            server.setReuseAddress(true);
            server.bind(address);
            return server;
        } catch (IOException e) {
            server.close();
            throw new IOException("failed to listen on " + address, e);
        }
    }

    private Listener acceptFrom(ServerSocket listening) {
        return new Listener(listening, Thread.ofVirtual().name(toString()).start(() -> {
            while (!listening.isClosed()) {
                try {
                    handle(listening.accept());
                } catch (IOException e) {
                    // accept() fails when refuseNew() closes the socket, which ends the loop.
                }
            }
        }));
    }

    private void handle(Socket fromSender) {
        accepted.incrementAndGet();
        if (!permits.tryAcquire()) {
            ProxiedConnection.abort(fromSender);
            return;
        }
        long cutsBefore = cuts.get();
        Thread.ofVirtual().name(toString() + " connect").start(() -> {
            Socket toTarget = new Socket();
            try {
                toTarget.connect(target, CONNECT_TIMEOUT_MILLIS);
            } catch (IOException e) {
                ProxiedConnection.abort(toTarget);
                ProxiedConnection.abort(fromSender);
                permits.release();
                return;
            }
            ProxiedConnection connection =
                    new ProxiedConnection(fromSender, toTarget, toReceiver, toSender, this::connectionEnded);
            connections.add(connection);
            connection.run(toString());
            // A cut() that ran while this connection was being set up has missed it, so reset it here.
            if (cuts.get() != cutsBefore) connection.reset();
        });
    }

    private void connectionEnded(ProxiedConnection connection) {
        if (connections.remove(connection)) permits.release();
    }

    /** The listening socket and the thread that accepts connections. */
    private record Listener(ServerSocket socket, Thread acceptor) {
        void close() {
            try {
                socket.close();
                // Wait for the acceptor thread: the port is not released until it has returned from accept().
                acceptor.join();
            } catch (IOException e) {
                throw new UncheckedIOException("failed to close " + socket, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
