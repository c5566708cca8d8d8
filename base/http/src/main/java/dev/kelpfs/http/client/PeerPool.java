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
 * The connections of one event loop to one peer, and the exchanges that wait for one. Confined to that loop. The most
 * recently used connection is used next, so that few stay open when there is little to do.
 */
final class PeerPool {
    private static final int MAX_CONNECTIONS = 64;
    private static final int MAX_WAITING = 1024;
    /** Idle connections are closed after this time; shorter than the idle timeout of any server. */
    private static final Duration IDLE_LIFE = Duration.ofSeconds(20);

    private final PeerConnector connector;
    private final Deque<PeerConnection> idle = new ArrayDeque<>();
    private final Set<PeerConnection> all = new LinkedHashSet<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private int connecting;
    private boolean closed;

    /** @param sinceNanos start of the wait */
    private record Waiting(PeerExchange exchange, long sinceNanos) {}

    PeerPool(PeerConnector connector) {
        this.connector = connector;
    }

    void start(PeerExchange exchange) {
        for (PeerConnection connectionFree = idle.pollLast(); connectionFree != null; connectionFree = idle.pollLast()) {
            if (!connectionFree.isOpen()) continue;
            connectionFree.begin(exchange);
            return;
        }
        startOnNew(exchange);
    }

    /** Starts an exchange on a new connection, or as soon as one becomes free. */
    void startOnNew(PeerExchange exchange) {
        if (waiting.size() >= MAX_WAITING) {
            exchange.fail(PeerFailure.BUSY, exchange.request().peer() + " is backlogged: " + MAX_WAITING + " requests are queued for it");
            return;
        }
        waiting.addLast(new Waiting(exchange, connector.ticker().nanos()));
        connectIfNeeded();
    }

    private void connectIfNeeded() {
        if (closed || connecting >= waiting.size() || all.size() + connecting >= MAX_CONNECTIONS) return;
        connecting++;
        connector.connect(this::connected, this::refused);
    }

    private void connected(Channel channel) {
        connecting--;
        PeerConnection connection = new PeerConnection(this, channel, connector.ticker());
        if (closed) channel.close();
        all.add(connection);
        channel.pipeline().addLast(connection);
        connection.ready();
    }

    /** Fails all waiting exchanges, because the peer accepts no connection. */
    private void refused(PeerFailure kind, String reason) {
        connecting--;
        if (!all.isEmpty()) {
            Waiting first = waiting.pollFirst();
            if (first != null) first.exchange.fail(kind, reason);
            return;
        }
        List<Waiting> unserved = new ArrayList<>(waiting);
        waiting.clear();
        unserved.forEach(one -> one.exchange.fail(kind, reason));
    }

    /** Called when a connection is free for the next exchange. */
    void connectionFree(PeerConnection connection) {
        Waiting next = waiting.pollFirst();
        if (next != null) connection.begin(next.exchange);
        else idle.addLast(connection);
    }

    /** Called when a connection is closed. */
    void connectionClosed(PeerConnection connection) {
        all.remove(connection);
        idle.remove(connection);
        connectIfNeeded();
    }

    /** Checks timeouts; called at intervals. @return whether there are connections or exchanges left to check */
    boolean checkIdle() {
        for (PeerConnection connection : List.copyOf(all)) connection.checkTimeouts(IDLE_LIFE);
        while (!waiting.isEmpty()) {
            Waiting first = waiting.peekFirst();
            Duration timeout = first.exchange.request().timeout();
            if (connector.ticker().since(first.sinceNanos).compareTo(timeout) <= 0) break;
            waiting.removeFirst();
            first.exchange.fail(PeerFailure.TIMEOUT, "no connection to " + first.exchange.request().peer() + " became available within " + timeout.toMillis() / 1e3 + " s");
        }
        return !all.isEmpty() || !waiting.isEmpty() || connecting > 0;
    }

    void close() {
        closed = true;
        List<Waiting> left = new ArrayList<>(waiting);
        waiting.clear();
        left.forEach(one -> one.exchange.fail(PeerFailure.BROKEN, "this server is shutting down"));
        List.copyOf(all).forEach(PeerConnection::close);
    }
}
