package dev.kelpfs.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ConnectionSlots;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * State shared by all connections of one server: its options, the connection count, the {@code Date} header, and the
 * periodic timeout check. Thread-safe.
 */
final class ServerContext {
    private static final long MAX_CHECK_INTERVAL_MILLIS = 500;
    private static final long MIN_CHECK_INTERVAL_MILLIS = 10;
    private static final int CHECKS_PER_TIMEOUT = 8;

    private final HttpRuntime runtime;
    private final HttpServerOptions options;
    private final Routes routes;
    /** One entry per event loop. Populated at startup and read-only afterwards. */
    private final Map<EventExecutor, EventLoopState> loops = new HashMap<>();

    private final List<ScheduledFuture<?>> checks = new ArrayList<>();

    private final ConnectionSlots slots;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition connectionClosed = lock.newCondition();

    @GuardedBy("lock")
    private int connections;

    /** The number of requests received. */
    final LongAdder requests = new LongAdder();

    private volatile boolean draining;
    private volatile byte[] date;
    /** The epoch second of the cached {@code Date} header. Written only by the first event loop. */
    private long dateSecond;

    ServerContext(HttpRuntime runtime, HttpServerOptions options, Routes routes) {
        this.runtime = runtime;
        this.options = options;
        this.routes = routes;
        this.slots = new ConnectionSlots(options.limits().maxConnections());
        Instant now = runtime.clock().instant();
        dateSecond = now.getEpochSecond();
        date = dateLine(now);
    }

    /** Starts the periodic timeout check. */
    void start() {
        long intervalMillis = checkIntervalMillis(options.timeouts());
        boolean first = true;
        for (EventExecutor loop : runtime.loops()) {
            EventLoopState state = new EventLoopState(this::removeConnection);
            loops.put(loop, state);
            boolean writesDate = first;
            Runnable check = () -> checkTimeouts(state, writesDate);
            checks.add(loop.scheduleWithFixedDelay(check, intervalMillis, intervalMillis, TimeUnit.MILLISECONDS));
            first = false;
        }
    }

    HttpRuntime runtime() {
        return runtime;
    }

    HttpServerOptions options() {
        return options;
    }

    Routes routes() {
        return routes;
    }

    EventLoopState loopState(EventLoop loop) {
        EventLoopState state = loops.get(loop);
        if (state == null)
            throw new IllegalStateException("the connection's event loop belongs to a different runtime");
        return state;
    }

    /** Returns the encoded {@code Date} header line. */
    byte[] date() {
        return date;
    }

    /** Returns the monotonic time in nanoseconds, or 0 if there is no observer. */
    long nowForObserver() {
        return options.observer() == ExchangeObserver.NONE
                ? 0
                : runtime.ticker().nanos();
    }

    boolean isDraining() {
        return draining;
    }

    /**
     * Registers a new connection.
     *
     * @return false if the per-address or total connection limit has been reached
     */
    boolean addConnection(Channel channel) {
        InetAddress from = channel.remoteAddress() instanceof InetSocketAddress peer
                ? peer.getAddress()
                : InetAddress.getLoopbackAddress();
        if (!slots.tryAcquire(from)) return false;
        channel.closeFuture().addListener(closed -> slots.release(from));
        lock.lock();
        try {
            connections++;
            return true;
        } finally {
            lock.unlock();
        }
    }

    void removeConnection() {
        lock.lock();
        try {
            connections--;
            connectionClosed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Lets connections finish their current exchange, and closes any that remain after the timeout. */
    void drain(Duration timeout) {
        draining = true;
        loops.forEach((loop, state) -> loop.execute(() -> state.connections().forEach(Connection::drain)));
        if (!awaitNoConnections(timeout)) {
            loops.forEach(
                    (loop, state) -> loop.execute(() -> state.connections().forEach(Connection::closeNow)));
            awaitNoConnections(Duration.ofSeconds(1));
        }
        checks.forEach(check -> check.cancel(false));
    }

    private boolean awaitNoConnections(Duration timeout) {
        long remainingNanos = timeout.toNanos();
        lock.lock();
        try {
            while (connections > 0 && remainingNanos > 0) remainingNanos = connectionClosed.awaitNanos(remainingNanos);
            return connections == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }

    private void checkTimeouts(EventLoopState state, boolean writesDate) {
        if (writesDate) {
            Instant now = runtime.clock().instant();
            if (now.getEpochSecond() != dateSecond) {
                dateSecond = now.getEpochSecond();
                date = dateLine(now);
            }
        }
        long nowNanos = runtime.ticker().nanos();
        for (Connection connection : state.connections()) connection.checkTimeouts(nowNanos);
    }

    private static byte[] dateLine(Instant now) {
        return ("Date: " + HttpDates.format(now) + "\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    private static long checkIntervalMillis(HttpTimeouts timeouts) {
        long shortest = Long.MAX_VALUE;
        for (Duration time : List.of(timeouts.idle(), timeouts.head(), timeouts.body(), timeouts.linger())) {
            shortest = Math.min(shortest, time.toMillis());
        }
        return Math.clamp(shortest / CHECKS_PER_TIMEOUT, MIN_CHECK_INTERVAL_MILLIS, MAX_CHECK_INTERVAL_MILLIS);
    }
}
