package dev.kelpfs.http.client;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The connections from one event loop to one peer, and the exchanges queued for them. Confined to that loop.
 * Connections are reused in LIFO order, so that few stay open under light load.
 */
final class PeerPool {
    private static final int MAX_CONNECTIONS = 64;
    private static final int MAX_WAITING = 1024;
    /** Idle timeout for connections; shorter than any server's idle timeout. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(20);

    private final PeerConnector connector;
    private final Deque<PeerConnection> idle = new ArrayDeque<>();
    private final Set<PeerConnection> connections = new LinkedHashSet<>();
    private final Deque<QueuedExchange> waiting = new ArrayDeque<>();
    private int connecting;
    private boolean closed;

    /**
     * A queued exchange.
     *
     * @param sinceNanos the time when it was queued
     */
    private record QueuedExchange(PeerExchange exchange, long sinceNanos) {}

    PeerPool(PeerConnector connector) {
        this.connector = connector;
    }

    void start(PeerExchange exchange) {
        for (PeerConnection connectionFree = idle.pollLast();
                connectionFree != null;
                connectionFree = idle.pollLast()) {
            if (!connectionFree.isOpen()) continue;
            connectionFree.begin(exchange);
            return;
        }
        startOnNew(exchange);
    }

    /** Starts an exchange on a new connection, or on the next existing connection that becomes free. */
    void startOnNew(PeerExchange exchange) {
        if (waiting.size() >= MAX_WAITING) {
            exchange.fail(
                    PeerFailure.BUSY,
                    exchange.request().peer() + " is backlogged: " + MAX_WAITING + " requests are queued for it");
            return;
        }
        waiting.addLast(new QueuedExchange(exchange, connector.ticker().nanos()));
        connectIfNeeded();
    }

    private void connectIfNeeded() {
        if (closed || connecting >= waiting.size() || connections.size() + connecting >= MAX_CONNECTIONS) return;
        connecting++;
        connector.connect(this::connected, this::connectFailed);
    }

    private void connected(Channel channel) {
        connecting--;
        PeerConnection connection = new PeerConnection(this, channel, connector.ticker());
        if (closed) channel.close();
        connections.add(connection);
        channel.pipeline().addLast(connection);
        connection.ready();
    }

    /**
     * Handles a failed connection attempt. If no connection is open, all queued exchanges fail; otherwise only the
     * oldest does.
     */
    private void connectFailed(PeerFailure kind, String reason) {
        connecting--;
        if (!connections.isEmpty()) {
            QueuedExchange first = waiting.pollFirst();
            if (first != null) first.exchange.fail(kind, reason);
            return;
        }
        List<QueuedExchange> unserved = new ArrayList<>(waiting);
        waiting.clear();
        unserved.forEach(entry -> entry.exchange.fail(kind, reason));
    }

    /** Called when a connection is free for the next exchange. */
    void connectionFree(PeerConnection connection) {
        QueuedExchange next = waiting.pollFirst();
        if (next != null) connection.begin(next.exchange);
        else idle.addLast(connection);
    }

    /** Called when a connection is closed. */
    void connectionClosed(PeerConnection connection) {
        connections.remove(connection);
        idle.remove(connection);
        connectIfNeeded();
    }

    /**
     * Checks timeouts. Called periodically.
     *
     * @return whether any connections or exchanges remain to be checked
     */
    boolean checkIdle() {
        for (PeerConnection connection : List.copyOf(connections)) connection.checkTimeouts(IDLE_TIMEOUT);
        while (!waiting.isEmpty()) {
            QueuedExchange first = waiting.peekFirst();
            Duration timeout = first.exchange.request().timeout();
            if (connector.ticker().since(first.sinceNanos).compareTo(timeout) <= 0) break;
            waiting.removeFirst();
            first.exchange.fail(
                    PeerFailure.TIMEOUT,
                    "no connection to " + first.exchange.request().peer() + " became available within "
                            + timeout.toMillis() / 1e3 + " s");
        }
        return !connections.isEmpty() || !waiting.isEmpty() || connecting > 0;
    }

    void close() {
        closed = true;
        List<QueuedExchange> queued = new ArrayList<>(waiting);
        waiting.clear();
        queued.forEach(entry -> entry.exchange.fail(PeerFailure.BROKEN, "this server is shutting down"));
        List.copyOf(connections).forEach(PeerConnection::close);
    }
}
