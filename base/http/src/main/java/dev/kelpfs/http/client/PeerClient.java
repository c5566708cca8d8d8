package dev.kelpfs.http.client;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.TlsLayer;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An HTTP client for server-to-server requests, with connection pooling. Each event loop opens at most 64 connections
 * per peer and queues up to 1024 further requests; beyond that, requests fail immediately. A request is retried only if
 * it was sent on a pooled connection that the peer had just closed, and only once. Thread-safe.
 */
public final class PeerClient implements AutoCloseable {
    private static final int CLOSE_SECONDS = 2;

    private final List<EventLoopPeers> loops = new ArrayList<>();
    private final AtomicInteger nextLoop = new AtomicInteger();
    private final PeerHttpSettings outgoing;

    /**
     * Creates a client on the event loops of {@code runtime}, without connecting yet.
     *
     * @param protocol the {@code Upgrade} token of the protocol used by {@link #sendMessage}
     * @param outgoing plaintext or TLS settings
     */
    public PeerClient(HttpRuntime runtime, Ticker ticker, String protocol, PeerHttpSettings outgoing) {
        this.outgoing = outgoing;
        Optional<TlsLayer> tls = outgoing.tls().map(TlsLayer::ofClient);
        for (EventExecutor loop : runtime.loops())
            loops.add(new EventLoopPeers((EventLoop) loop, runtime, ticker, protocol, tls));
    }

    /** Returns the URL scheme that this client uses: {@code http://} or {@code https://}. */
    public String scheme() {
        return outgoing.scheme();
    }

    /**
     * Sends a request and buffers the entire response, up to 64 KiB. When called on an event loop, the exchange stays
     * on that loop.
     *
     * @param callback called once with the outcome, on an event loop; must not block. The request's buffers may be
     *     released once it is called
     */
    public void send(PeerRequest request, Consumer<PeerOutcome> callback) {
        start(new BufferedExchange(request, callback));
    }

    /**
     * Like {@link #send}, but for a response that is passed on to a client. Exactly one callback is called.
     *
     * @param maxBytes a longer body fails the exchange
     * @param headerFilter selects the headers to keep
     * @param onResponse must send or release the response
     */
    public void relay(
            PeerRequest request,
            int maxBytes,
            Predicate<CharSequence> headerFilter,
            Consumer<Response> onResponse,
            Consumer<PeerOutcome.Failed> onFailure) {
        start(new RelayedExchange(request, maxBytes, headerFilter, onResponse, onFailure));
    }

    /**
     * Sends a short message to a peer. Each event loop has one message connection per peer, and messages sent in the
     * same loop iteration are batched into one system call. At most 1024 may be outstanding.
     *
     * @param message appends the message to the buffer before this method returns; at most
     *     {@link dev.kelpfs.http.MessageChannel#MAX_BYTES}
     * @param timeout how long to wait for the response
     * @return false if nothing was sent and the caller must fall back to an HTTP request: the peer does not support
     *     messages or has not yet confirmed support, the peer is backlogged, or the calling thread is not an event loop
     */
    public boolean sendMessage(
            String peer, Consumer<ByteBuf> message, Duration timeout, PeerResponseCallback callback) {
        for (EventLoopPeers loop : loops) {
            if (loop.isCurrent()) return loop.sendMessage(peer, message, timeout, callback);
        }
        return false;
    }

    /**
     * Sends a request and blocks until the response head arrives. Intended for virtual threads. The caller must close
     * the response.
     *
     * @throws PeerException if there was no response; the message names the peer
     */
    public PeerResponse open(PeerRequest request) throws PeerException, InterruptedException {
        StreamedExchange exchange = new StreamedExchange(request);
        start(exchange);
        return exchange.awaitHead();
    }

    private void start(PeerExchange exchange) {
        EventLoopPeers loop = loop();
        try {
            loop.run(() -> loop.start(exchange));
        } catch (RejectedExecutionException e) {
            exchange.fail(PeerFailure.BROKEN, "this server has stopped");
        }
    }

    /**
     * Runs work on an event loop, so that it can use {@link #sendMessage}. It runs on the calling thread if that is an
     * event loop, or if the loops have stopped.
     */
    public void onEventLoop(Runnable work) {
        EventLoopPeers loop = loop();
        if (!loop.isCurrent()) {
            try {
                loop.run(work);
                return;
            } catch (RejectedExecutionException e) {
                // Whatever the work sends fails immediately.
            }
        }
        work.run();
    }

    private EventLoopPeers loop() {
        for (EventLoopPeers loop : loops) {
            if (loop.isCurrent()) return loop;
        }
        return loops.get(Math.floorMod(nextLoop.getAndIncrement(), loops.size()));
    }

    /**
     * Fails all in-flight exchanges, closes all connections, and waits for completion. Must not be called on an event
     * loop.
     */
    @Override
    public void close() {
        CountDownLatch closed = new CountDownLatch(loops.size());
        for (EventLoopPeers loop : loops) {
            try {
                loop.run(() -> {
                    loop.close();
                    closed.countDown();
                });
            } catch (RejectedExecutionException e) {
                closed.countDown();
            }
        }
        try {
            closed.await(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Thrown when a peer does not respond, or its response is truncated. The message names the peer. */
    public static final class PeerException extends IOException {
        private static final long serialVersionUID = 1L;

        private final PeerFailure kind;

        PeerException(PeerFailure kind, String message) {
            super(message);
            this.kind = kind;
        }

        public PeerFailure kind() {
            return kind;
        }
    }
}
