package dev.kelpfs.content;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Limits in-flight requests by total bytes and by count. A request waits while the in-flight bytes exceed the limit;
 * otherwise it is admitted regardless of its size. Waiters are admitted in FIFO order. A limit of 0 means unlimited.
 * Thread-safe.
 *
 * <p>Source: docs/protocol/volume-server.md, In-flight limits.
 */
public final class InFlightLimiter {
    private static final int TOO_MANY_REQUESTS = 429;
    /** Status recorded in metrics for abandoned requests; never reaches a client. */
    private static final int CLIENT_CLOSED_REQUEST = 499;
    /** Interval at which a waiting request checks whether its client is still connected. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long UNKNOWN_BYTES = 16 << 20;

    private final long limitBytes;
    private final int limitRequests;
    private final Duration maxWait;
    private final Runnable onWait;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition capacityAvailable = lock.newCondition();

    /** FIFO queue with one ticket per waiting request. */
    @GuardedBy("lock")
    private final Deque<Object> waiting = new ArrayDeque<>();

    @GuardedBy("lock")
    private long inFlightBytes;

    @GuardedBy("lock")
    private int inFlight;

    /** Creates a limiter that limits only bytes. */
    public InFlightLimiter(long limitBytes, Duration maxWait, Runnable onWait) {
        this(limitBytes, 0, maxWait, onWait);
    }

    /**
     * Creates a limiter on both bytes and request count.
     *
     * @param limitRequests maximum number of in-flight requests
     * @param maxWait how long a request may wait before it is rejected
     * @param onWait called for each request that has to wait
     */
    public InFlightLimiter(long limitBytes, int limitRequests, Duration maxWait, Runnable onWait) {
        this.limitRequests = limitRequests;
        this.limitBytes = limitBytes;
        this.maxWait = maxWait;
        this.onWait = onWait;
    }

    /**
     * Returns the number of bytes that a request is charged against the limit. A body of unknown length is charged 16
     * MiB.
     */
    public static long bytesOf(Request request) {
        return request.contentLength() == Request.UNKNOWN_LENGTH ? UNKNOWN_BYTES : request.contentLength();
    }

    public boolean isLimited() {
        return limitBytes > 0 || limitRequests > 0;
    }

    /** Returns whether a new request would have to wait. */
    public boolean isFull() {
        lock.lock();
        try {
            return exceedsLimits();
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private boolean exceedsLimits() {
        return (limitBytes > 0 && inFlightBytes > limitBytes) || (limitRequests > 0 && inFlight >= limitRequests);
    }

    /** Returns the total bytes of admitted requests that have not completed. */
    public long inFlightBytes() {
        lock.lock();
        try {
            return inFlightBytes;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Blocks until the request is admitted. Each successful call must be paired with {@link #release}.
     *
     * @param abandoned polled while waiting; returns true if the client has disconnected, which rejects the request
     * @throws HttpException 429 on timeout
     */
    public void acquire(long bytes, BooleanSupplier abandoned) throws InterruptedException {
        lock.lockInterruptibly();
        Object ticket = new Object();
        try {
            try {
                waiting.addLast(ticket);
                awaitTurn(ticket, abandoned);
                inFlightBytes += bytes;
                inFlight++;
            } finally {
                waiting.remove(ticket);
                capacityAvailable.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void awaitTurn(Object ticket, BooleanSupplier abandoned) throws InterruptedException {
        long remainingNanos = maxWait.toNanos();
        boolean hasWaited = false;
        while (exceedsLimits() || waiting.peekFirst() != ticket) {
            if (!hasWaited) onWait.run();
            hasWaited = true;
            if (remainingNanos <= 0) {
                throw new HttpException(
                        TOO_MANY_REQUESTS,
                        "too many requests in flight: " + of(inFlight, limitRequests) + " requests, "
                                + of(inFlightBytes, limitBytes) + " bytes; try again later");
            }
            if (abandoned.getAsBoolean())
                throw new HttpException(CLIENT_CLOSED_REQUEST, "client disconnected while its request was queued");
            long slice = Math.min(remainingNanos, CHECK_NANOS);
            remainingNanos -= slice - capacityAvailable.awaitNanos(slice);
        }
    }

    private static String of(long number, long limit) {
        return limit == 0 ? Long.toString(number) : number + " of " + limit;
    }

    /**
     * Releases an admitted request.
     *
     * @param bytes the value passed to {@link #acquire}
     */
    public void release(long bytes) {
        lock.lock();
        try {
            inFlightBytes -= bytes;
            inFlight--;
            capacityAvailable.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
