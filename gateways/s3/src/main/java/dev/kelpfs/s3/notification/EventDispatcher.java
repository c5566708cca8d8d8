package dev.kelpfs.s3.notification;

import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.s3.notification.EventTarget.GoneException;
import dev.kelpfs.s3.notification.EventTarget.RejectedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages to a target concurrently, preserving the order within each key. An unresponsive target is retried with
 * exponential backoff of up to five minutes. Nothing is lost in the meantime; callers block when the queues are full.
 * Thread-safe.
 */
final class EventDispatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventDispatcher.class);
    private static final int QUEUE_COUNT = 16;
    private static final int QUEUE_CAPACITY = 64;
    private static final int MAX_REJECTIONS = 3;
    private static final Backoff OUTAGE_BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofMinutes(5), 5);
    private static final Backoff REJECTION_BACKOFF = Backoff.doubling(Duration.ofMillis(200), Duration.ofSeconds(1));
    /** A target that is gone is not tried again until its definition changes or the gateway restarts. */
    private static final Backoff NEVER = Backoff.doubling(Duration.ofDays(36_500), Duration.ofDays(36_500));

    /** Maximum sleep during backoff, so that a worker notices when another worker has reached the target. */
    private static final long MAX_SLEEP_NANOS = Duration.ofSeconds(10).toNanos();

    private record Message(String key, String json, long nanos) {}

    private final String name;
    private final EventTarget target;
    private final BooleanSupplier maySend;
    private final Ticker ticker;
    private final List<BlockingQueue<Message>> queues = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /** Guards the fields below. */
    private final Object state = new Object();
    /** Number of unsent messages, by event time. */
    private final TreeMap<Long, Integer> unsent = new TreeMap<>();

    private long watermarkNanos;
    private long count;
    private String problem = "";
    private int failures;
    private long backoffNanos;
    private long failedNanos;

    /**
     * Starts the workers.
     *
     * @param name the target's display name
     * @param target the target, which the caller must close
     * @param maySend returns false while another gateway may be sending
     * @param startNanos all messages before this time have been sent
     */
    EventDispatcher(String name, EventTarget target, BooleanSupplier maySend, long startNanos, Ticker ticker) {
        this.name = name;
        this.target = target;
        this.maySend = maySend;
        this.ticker = ticker;
        this.watermarkNanos = startNanos;
        for (int i = 0; i < QUEUE_COUNT; i++) {
            BlockingQueue<Message> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
            queues.add(queue);
            threads.add(
                    Thread.ofVirtual().name("kelp-s3-events-" + name + "-" + i).start(() -> run(queue)));
        }
    }

    /**
     * Enqueues a message, blocking while its queue is full.
     *
     * @param nanos the event time, which need not be unique
     */
    void add(String key, String json, long nanos) throws InterruptedException {
        synchronized (state) {
            unsent.merge(nanos, 1, Integer::sum);
        }
        queues.get(Math.floorMod(key.hashCode(), QUEUE_COUNT)).put(new Message(key, json, nanos));
    }

    /** Advances the watermark. Called once all messages up to this time have been enqueued. */
    void advanceTo(long nanos) {
        synchronized (state) {
            watermarkNanos = Math.max(watermarkNanos, nanos);
        }
    }

    /** Returns the time up to which all messages have been sent. */
    long sentNanos() {
        synchronized (state) {
            return unsent.isEmpty() ? watermarkNanos : Math.min(watermarkNanos, unsent.firstKey() - 1);
        }
    }

    /** Returns the number of messages sent. */
    long count() {
        synchronized (state) {
            return count;
        }
    }

    /** Waits until all messages have been sent. */
    void awaitAll() throws InterruptedException {
        synchronized (state) {
            while (!unsent.isEmpty()) state.wait();
        }
    }

    /** Returns why delivery is stalled, or an empty string if it is not. */
    String problem() {
        synchronized (state) {
            return problem;
        }
    }

    private void run(BlockingQueue<Message> queue) {
        try {
            while (true) {
                Message message = queue.take();
                int rejections = 0;
                while (!trySend(message, rejections)) rejections++;
                synchronized (state) {
                    count++;
                    unsent.computeIfPresent(message.nanos, (time, count) -> count == 1 ? null : count - 1);
                    state.notifyAll();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Sends a message, retrying until the target responds.
     *
     * @return false if the target rejected the message and the caller should retry it
     */
    private boolean trySend(Message message, int rejections) throws InterruptedException {
        while (true) {
            awaitSendAllowed();
            long start = ticker.nanos();
            try {
                target.send(message.key, message.json);
                succeeded();
                return true;
            } catch (RejectedException e) {
                succeeded();
                if (rejections < MAX_REJECTIONS) {
                    ticker.sleep(REJECTION_BACKOFF.after(rejections + 1));
                    return false;
                }
                LOG.error("target {} rejected the event for {}; dropping it: {}", name, message.key, e.getMessage());
                return true;
            } catch (GoneException e) {
                failed(start, e, NEVER);
            } catch (IOException | RuntimeException e) {
                if (Thread.interrupted()) throw new InterruptedException();
                failed(start, e, OUTAGE_BACKOFF);
            }
        }
    }

    private void awaitSendAllowed() throws InterruptedException {
        while (true) {
            long wait;
            synchronized (state) {
                wait = problem.isEmpty() ? 0 : backoffNanos - (ticker.nanos() - failedNanos);
            }
            if (wait <= 0 && maySend.getAsBoolean()) return;
            ticker.sleep(
                    Duration.ofNanos(Math.clamp(wait, OUTAGE_BACKOFF.initial().toNanos(), MAX_SLEEP_NANOS)));
        }
    }

    private void succeeded() {
        synchronized (state) {
            if (problem.isEmpty()) return;
            problem = "";
            failures = 0;
        }
        LOG.info("target {} is accepting events again", name);
    }

    /**
     * Records a failure and increases the backoff.
     *
     * @param start when the send started; concurrent failures increase the backoff only once
     */
    private void failed(long start, Exception failure, Backoff backoff) {
        String reason = failure.getMessage() == null ? failure.toString() : failure.getMessage();
        synchronized (state) {
            boolean isFirst = problem.isEmpty();
            if (!isFirst && start - failedNanos < 0) return;
            problem = reason;
            failedNanos = ticker.nanos();
            backoffNanos = backoff.after(++failures).toNanos();
            if (!isFirst) return;
        }
        LOG.warn("delivery to event target {} is stalled; events are retained: {}", name, reason);
    }

    /** Stops immediately. The gateway that takes over sends the remaining events. */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        for (Thread thread : threads) {
            try {
                thread.join(Duration.ofSeconds(2));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
