package dev.kelpfs.master;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.StateLog;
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
 * Starts a {@link LeaderTerm} when this master is elected, and closes it when this master stops leading. One thread does this;
 * all threads may read the current term.
 */
final class LeaderLifecycle implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLifecycle.class);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);
    /** How long a request waits at most for a term that is starting. */
    private static final Duration MAX_WAIT_FOR_TERM = Duration.ofSeconds(2);

    private final StateLog log;
    private final Ticker ticker;
    private final TermStarter beginner;
    private final Thread worker = Thread.ofVirtual().name("kelp-master-terms").unstarted(this::work);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed;
    /** Guarded by {@link #lock}. */
    @GuardedBy("lock")
    private boolean leadershipChanged = true;
    /** Guarded by {@link #lock}; true once the worker has checked the leadership at least once. */
    @GuardedBy("lock")
    private boolean checkedOnce;
    /** Used by the worker thread only. */
    private long currentTermNumber;
    private volatile @Nullable LeaderTerm current;

    /** Starts a term. */
    @FunctionalInterface
    interface TermStarter {
        /** @throws IOException if the first entries of the term could not be committed */
        LeaderTerm begin() throws IOException;
    }

    LeaderLifecycle(StateLog log, TermStarter beginner, Ticker ticker) {
        this.log = log;
        this.ticker = ticker;
        this.changed = ticker.newCondition(lock);
        this.beginner = beginner;
    }

    void start() {
        log.onLeadership(_ -> checkSoon());
        worker.start();
    }

    /** The current term; null while this master does not lead. */
    @Nullable LeaderTerm current() {
        return current;
    }

    /** True if this master was elected but its term has not started yet. */
    boolean isTermStarting() {
        return current == null && log.leadership() instanceof Leadership.Leading;
    }

    /** Returns the current term. If a term is starting, waits for it, up to 2 s. */
    @Nullable LeaderTerm awaitCurrentTerm() throws InterruptedException {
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

    /** Waits until the worker has checked the leadership once. A master that leads from its start is ready then. */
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
                boolean settled = follow(log.leadership());
                lock.lock();
                try {
                    checkedOnce = true;
                    changed.signalAll();
                    while (!leadershipChanged && settled) changed.await();
                    if (!settled && !leadershipChanged) changed.await(RETRY_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
                    leadershipChanged = false;
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException closed) {
            end();
        }
    }

    /**
     * Starts or ends the term as the leadership requires.
     *
     * @return false if this has to be tried again even though the leadership does not change
     */
    private boolean follow(Leadership now) {
        boolean stillLeads = switch (now) {
            case Leadership.Leading(var term) -> term == currentTermNumber;
            // A single master that cannot write its state any more continues with the ids that it has reserved.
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
            current = beginner.begin();
            currentTermNumber = term;
            LOG.info("This master is the leader in term {}, ready {} ms after its election", term, ticker.since(electedNanos).toMillis());
            return true;
        } catch (IOException | RuntimeException failed) {
            LOG.warn("This master was elected for term {}, but cannot start it yet: {}", term, String.valueOf(failed.getMessage()));
            LOG.debug("Cause of the failure to start the term", failed);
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
        worker.interrupt();
        try {
            worker.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
