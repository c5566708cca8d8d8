package dev.kelpfs.volume;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first step of an orderly stop: deregisters this server at the master, so that it assigns no more files here, then
 * continues to serve for a moment, so that clients notice; not longer than requests come. Safe for all threads.
 */
final class Deregistration implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Deregistration.class);

    private static final Duration QUIET = Duration.ofSeconds(2);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

    private final MasterConnection master;
    private final Duration pause;
    private final LongSupplier requests;
    private final Ticker ticker;
    private final AtomicBoolean left = new AtomicBoolean();
    /** Whether a master was connected when the server deregistered. */
    private volatile boolean wasRegistered;
    /** When it deregistered: other servers of the process may have stopped since. */
    private volatile long leftNanos;

    /**
     * @param pause longest time between deregistering and the stop; skipped if no master was connected
     * @param requests number of requests so far
     */
    Deregistration(MasterConnection master, Duration pause, LongSupplier requests, Ticker ticker) {
        this.master = master;
        this.pause = pause;
        this.requests = requests;
        this.ticker = ticker;
    }

    /** Deregisters at the master. Later calls do nothing. */
    void leave() {
        if (!left.compareAndSet(false, true)) return;
        wasRegistered = master.master().isPresent();
        leftNanos = ticker.nanos();
        master.leave();
    }

    private void awaitQuiet() throws InterruptedException {
        long quietSinceNanos = ticker.nanos();
        long seen = requests.getAsLong();
        while (ticker.since(leftNanos).compareTo(pause) < 0 && ticker.since(quietSinceNanos).compareTo(QUIET) < 0) {
            ticker.sleep(BETWEEN_LOOKS);
            long now = requests.getAsLong();
            if (now != seen) quietSinceNanos = ticker.nanos();
            seen = now;
        }
    }

    /** Deregisters if that was not done yet, and waits. */
    @Override
    public void close() {
        leave();
        if (!wasRegistered || !pause.isPositive()) return;
        LOG.info("deregistered from the master; draining requests for up to {} s", pause.toSeconds());
        try {
            awaitQuiet();
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
    }
}
