package dev.kelpfs.master;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a {@link LeaderTerm} when this master is elected, and closes it when leadership is lost. All transitions run
 * on a single worker thread; any thread may read the current term.
 */
final class LeaderLifecycle implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLifecycle.class);
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(200);
    /** Maximum time that a request waits for a term to start. */
    private static final Duration MAX_WAIT_FOR_TERM = Duration.ofSeconds(2);

    private final StateLog log;
    private final Ticker ticker;
    private final TermStarter starter;
    private final Thread worker = Thread.ofVirtual().name("kelp-master-terms").unstarted(this::work);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed;

    @GuardedBy("lock")
    private boolean leadershipChanged = true;
    /** True once the worker has completed its first leadership check. */
    @GuardedBy("lock")
    private boolean checkedOnce;
    /** Confined to the worker thread. */
    private long currentTermNumber;

    private volatile @Nullable LeaderTerm current;

    /** Factory for leader terms. */
    @FunctionalInterface
    interface TermStarter {
        /**
         * Starts the term.
         *
         * @throws IOException if the term's first entries could not be committed
         */
        LeaderTerm begin() throws IOException;
    }

    LeaderLifecycle(StateLog log, TermStarter starter, Ticker ticker) {
        this.log = log;
        this.ticker = ticker;
        this.changed = ticker.newCondition(lock);
        this.starter = starter;
    }

    void start() {
        log.onLeadership(_ -> checkSoon());
        worker.start();
    }

    /** Returns the current term, or null if this master is not the leader. */
    @Nullable
    LeaderTerm current() {
        return current;
    }

    /** Returns whether this master has been elected but its term has not started yet. */
    boolean isTermStarting() {
        return current == null && log.leadership() instanceof Leadership.Leading;
    }

    /** Returns the current term, waiting up to 2 s if one is starting. */
    @Nullable
    LeaderTerm awaitCurrentTerm() throws InterruptedException {
        if (!isTermStarting()) return current;
        long start = ticker.nanos();
        lock.lock();
        try {
            long left = MAX_WAIT_FOR_TERM.toNanos();
            while (isTermStarting() && left > 0) {
                changed.await(left, TimeUnit.NANOSECONDS);
                left = MAX_WAIT_FOR_TERM.toNanos() - ticker.since(start).toNanos();
            }
        } finally {
            lock.unlock();
        }
        return current;
    }

    /**
     * Blocks until the worker has completed its first leadership check. A master that starts up as the leader is then
     * ready to serve.
     */
    void awaitFirstCheck() throws InterruptedException {
        lock.lock();
        try {
            while (!checkedOnce) changed.await();
        } finally {
            lock.unlock();
        }
    }

    private void checkSoon() {
        lock.lock();
        try {
            leadershipChanged = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void work() {
        try {
            while (true) {
                boolean settled = reconcile(log.leadership());
                lock.lock();
                try {
                    checkedOnce = true;
                    changed.signalAll();
                    while (!leadershipChanged && settled) changed.await();
                    if (!settled && !leadershipChanged) changed.await(RETRY_BACKOFF.toNanos(), TimeUnit.NANOSECONDS);
                    leadershipChanged = false;
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException e) {
            end();
        }
    }

    /**
     * Starts or ends the term to match the current leadership state.
     *
     * @return false if starting the term failed and must be retried
     */
    private boolean reconcile(Leadership now) {
        boolean stillLeads = switch (now) {
            case Leadership.Leading(var term) -> term == currentTermNumber;
            // A standalone master that can no longer write its state keeps serving from the ids it has reserved.
            case Leadership.Failed _ -> log.holdsLease();
            case Leadership.Following _ -> false;
        };
        if (current != null && !stillLeads) {
            LOG.info("This master is no longer the leader; term {} has ended", currentTermNumber);
            end();
        }
        if (!(now instanceof Leadership.Leading(var term)) || current != null) return true;
        try {
            long electedNanos = ticker.nanos();
            current = starter.begin();
            currentTermNumber = term;
            LOG.info(
                    "This master is the leader in term {}, ready {} ms after its election",
                    term,
                    ticker.since(electedNanos).toMillis());
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "This master was elected for term {}, but cannot start it yet: {}",
                    term,
                    String.valueOf(e.getMessage()));
            LOG.debug("Cause of the failure to start the term", e);
            return false;
        }
    }

    private void end() {
        LeaderTerm ended = current;
        current = null;
        if (ended != null) ended.close();
    }

    @Override
    public void close() {
        Interrupts.stop(worker);
    }
}
