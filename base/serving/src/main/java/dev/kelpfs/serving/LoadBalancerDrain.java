package dev.kelpfs.serving;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a stopping server's ports open until its load balancers have stopped sending requests. Readiness probes fail
 * from the start of the shutdown. A server that is not probed regularly has no load balancer, and stops immediately.
 * Thread-safe.
 *
 * <p>Source: docs/failover.md, Rolling restarts.
 */
final class LoadBalancerDrain {
    private static final Logger LOG = LoggerFactory.getLogger(LoadBalancerDrain.class);

    /** Leaves three seconds of the {@link StopDeadline} for requests in flight. */
    static final Duration TIMEOUT = Duration.ofSeconds(6);

    private static final Duration QUIET_PERIOD = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** A load balancer has passed at least {@link #MIN_PROBES} probes, with gaps no longer than this. */
    private static final Duration MAX_PROBE_INTERVAL = Duration.ofSeconds(31);

    private static final int MIN_PROBES = 3;

    private final Ticker ticker;

    @GuardedBy("this")
    private long probes;

    /** The length of the current series of successful probes. */
    @GuardedBy("this")
    private long passed;

    @GuardedBy("this")
    private long passedNanos;

    @GuardedBy("this")
    private boolean isStopping;

    @GuardedBy("this")
    private long stoppingNanos;

    private volatile boolean hasFailedProbe;

    LoadBalancerDrain(Ticker ticker) {
        this.ticker = ticker;
    }

    /**
     * Handles a readiness probe.
     *
     * @param problem supplies the reason why the running server is not ready
     * @return the reason to report, or empty if the server is ready
     */
    Optional<String> probe(Supplier<Optional<String>> problem) {
        synchronized (this) {
            probes++;
            if (isStopping) {
                hasFailedProbe = true;
                return Optional.of("this server is shutting down");
            }
        }
        Optional<String> reason = problem.get();
        if (reason.isEmpty()) recordPassed();
        return reason;
    }

    private synchronized void recordPassed() {
        passed = isSeriesCurrent() ? passed + 1 : 1;
        passedNanos = ticker.nanos();
    }

    @GuardedBy("this")
    private boolean isSeriesCurrent() {
        return passed > 0 && ticker.since(passedNanos).compareTo(MAX_PROBE_INTERVAL) <= 0;
    }

    /** Makes all further probes fail. */
    synchronized void begin() {
        isStopping = true;
        stoppingNanos = ticker.nanos();
    }

    /**
     * Waits until a probe has failed and no other requests arrive, for at most {@link #TIMEOUT} since {@link #begin}.
     * Returns immediately if that was not called.
     *
     * @param requests supplies the number of requests so far, including probes
     */
    void await(LongSupplier requests) throws InterruptedException {
        long startNanos;
        synchronized (this) {
            if (!isStopping || passed < MIN_PROBES || !isSeriesCurrent()) return;
            startNanos = stoppingNanos;
        }
        LOG.info("waiting up to {} s for load balancers to stop sending requests", TIMEOUT.toSeconds());
        long seen = requests.getAsLong() - probes();
        long quietSinceNanos = ticker.nanos();
        while (ticker.since(startNanos).compareTo(TIMEOUT) < 0
                && !(hasFailedProbe && ticker.since(quietSinceNanos).compareTo(QUIET_PERIOD) >= 0)) {
            ticker.sleep(POLL_INTERVAL);
            long now = requests.getAsLong() - probes();
            if (now > seen) quietSinceNanos = ticker.nanos();
            seen = Math.max(seen, now);
        }
    }

    private synchronized long probes() {
        return probes;
    }
}
