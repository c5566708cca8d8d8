package dev.kelpfs.http.client;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.TlsLayer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The connection pools and message connections of one event loop. Confined to that loop, except for the constructor and
 * {@link #run}.
 */
final class EventLoopPeers {
    private static final int IDLE_CHECK_INTERVAL_MILLIS = 250;

    private final EventLoop loop;
    private final HttpRuntime runtime;
    private final Ticker ticker;
    private final String protocol;
    private final Optional<TlsLayer> tls;
    private final Map<String, PeerPool> pools = new HashMap<>();
    private final Map<String, PeerMessages> messages = new HashMap<>();
    private boolean idleCheckScheduled;
    private boolean closed;

    /**
     * Creates the state for one loop.
     *
     * @param protocol the name of the message protocol
     * @param tls the TLS layer, or empty for plaintext
     */
    EventLoopPeers(EventLoop loop, HttpRuntime runtime, Ticker ticker, String protocol, Optional<TlsLayer> tls) {
        this.tls = tls;
        this.protocol = protocol;
        this.loop = loop;
        this.runtime = runtime;
        this.ticker = ticker;
    }

    boolean isCurrent() {
        return loop.inEventLoop();
    }

    /**
     * Runs a task on the loop. Throws {@link java.util.concurrent.RejectedExecutionException} if the loop has
     * terminated.
     */
    void run(Runnable task) {
        if (loop.inEventLoop()) task.run();
        else loop.execute(task);
    }

    void start(PeerExchange exchange) {
        if (closed) {
            exchange.fail(PeerFailure.BROKEN, "this server is shutting down");
            return;
        }
        String peer = exchange.request().peer();
        pools.computeIfAbsent(peer, name -> new PeerPool(connector(name))).start(exchange);
        if (!idleCheckScheduled) scheduleIdleCheck();
    }

    private PeerConnector connector(String peer) {
        return new PeerConnector(loop, runtime, ticker, peer, tls);
    }

    /**
     * Sends a message if it can be sent immediately.
     *
     * @return whether it was sent
     */
    boolean sendMessage(String peer, Consumer<ByteBuf> message, Duration timeout, PeerResponseCallback callback) {
        if (closed) return false;
        PeerMessages peerMessages = messages.get(peer);
        if (peerMessages == null) {
            peerMessages = new PeerMessages(connector(peer), peer, protocol);
            messages.put(peer, peerMessages);
        }
        if (!idleCheckScheduled) scheduleIdleCheck();
        return peerMessages.sendMessage(message, timeout, callback);
    }

    private void scheduleIdleCheck() {
        idleCheckScheduled = true;
        loop.schedule(this::checkIdle, IDLE_CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void checkIdle() {
        idleCheckScheduled = false;
        // Iterates over a copy, because callbacks of failed exchanges may add peers.
        for (Map.Entry<String, PeerPool> entry : List.copyOf(pools.entrySet())) {
            if (!entry.getValue().checkIdle()) pools.remove(entry.getKey(), entry.getValue());
        }
        for (Map.Entry<String, PeerMessages> entry : List.copyOf(messages.entrySet())) {
            if (!entry.getValue().checkIdle()) messages.remove(entry.getKey(), entry.getValue());
        }
        if (!(pools.isEmpty() && messages.isEmpty()) && !closed) scheduleIdleCheck();
    }

    void close() {
        closed = true;
        List.copyOf(pools.values()).forEach(PeerPool::close);
        pools.clear();
        List.copyOf(messages.values()).forEach(PeerMessages::close);
        messages.clear();
    }
}
