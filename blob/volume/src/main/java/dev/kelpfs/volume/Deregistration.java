package dev.kelpfs.volume;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first step of a graceful shutdown. Deregisters this server from the master so that no more files are assigned to
 * it, then keeps serving briefly to drain requests from clients that have not noticed yet. Thread-safe.
 */
final class Deregistration implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Deregistration.class);

    private static final Duration QUIET_PERIOD = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final MasterConnection master;
    private final Duration drainTimeout;
    private final LongSupplier requests;
    private final Ticker ticker;
    private final AtomicBoolean deregistered = new AtomicBoolean();
    /** Whether a master was connected when the server deregistered. */
    private volatile boolean wasRegistered;
    /**
     * When the server deregistered. Time spent since then stopping other servers in the process counts toward the drain
     * timeout.
     */
    private volatile long deregisteredNanos;

    /**
     * Creates the shutdown step.
     *
     * @param drainTimeout maximum time between deregistering and stopping; draining is skipped if no master was
     *     connected
     * @param requests supplies the total request count
     */
    Deregistration(MasterConnection master, Duration drainTimeout, LongSupplier requests, Ticker ticker) {
        this.master = master;
        this.drainTimeout = drainTimeout;
        this.requests = requests;
        this.ticker = ticker;
    }

    /** Deregisters from the master. Idempotent. */
    void leave() {
        if (!deregistered.compareAndSet(false, true)) return;
        wasRegistered = master.master().isPresent();
        deregisteredNanos = ticker.nanos();
        master.leave();
    }

    private void awaitDrain() throws InterruptedException {
        long quietSinceNanos = ticker.nanos();
        long seen = requests.getAsLong();
        while (ticker.since(deregisteredNanos).compareTo(drainTimeout) < 0
                && ticker.since(quietSinceNanos).compareTo(QUIET_PERIOD) < 0) {
            ticker.sleep(POLL_INTERVAL);
            long now = requests.getAsLong();
            if (now != seen) quietSinceNanos = ticker.nanos();
            seen = now;
        }
    }

    /** Deregisters if necessary, then waits for requests to drain. */
    @Override
    public void close() {
        leave();
        if (!wasRegistered || !drainTimeout.isPositive()) return;
        LOG.info("deregistered from the master; draining requests for up to {} s", drainTimeout.toSeconds());
        try {
            awaitDrain();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
