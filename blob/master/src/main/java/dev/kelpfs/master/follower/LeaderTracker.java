package dev.kelpfs.master.follower;

import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tracks the current leader and lets callers wait for one. Thread-safe. */
public final class LeaderTracker {
    private final Supplier<ServerAddress> self;
    private final Ticker ticker;
    /** Listeners in registration order. */
    private final NavigableMap<Long, Runnable> listeners = new ConcurrentSkipListMap<>();

    private final AtomicLong nextListenerId = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed;
    /** Written only while holding {@code lock}. */
    private volatile Optional<Leader> current = Optional.empty();

    private volatile long term;
    private volatile boolean sawLeader;

    /** A leader and its term. The leader may be this master. */
    public record Leader(ServerAddress address, long term) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Leader that && term == that.term && address.equals(that.address);
        }

        @Override
        public int hashCode() {
            return 31 * address.hashCode() + Long.hashCode(term);
        }
    }

    /**
     * Creates a tracker.
     *
     * @param self supplies this master's current address
     */
    public LeaderTracker(StateLog log, Supplier<ServerAddress> self, Ticker ticker) {
        this.self = self;
        this.ticker = ticker;
        this.changed = ticker.newCondition(lock);
        log.onLeadership(this::changed);
    }

    private void changed(Leadership now) {
        Optional<ServerAddress> leader = switch (now) {
            case Leadership.Leading _ -> Optional.of(self.get());
            case Leadership.Following(var _, var other) -> other;
            case Leadership.Failed _ -> Optional.empty();
        };
        lock.lock();
        try {
            current = leader.map(address -> new Leader(address, now.term()));
            term = now.term();
            sawLeader |= current.isPresent();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        listeners.values().forEach(Runnable::run);
    }

    public Optional<Leader> current() {
        return current;
    }

    public long term() {
        return term;
    }

    /** Returns whether any leader has been known since this process started. */
    public boolean hasSeenLeader() {
        return sawLeader;
    }

    /**
     * Waits for a leader other than the one that failed.
     *
     * @param failed the leader to exclude, or null to accept any
     * @return the leader, or empty on timeout
     */
    public Optional<Leader> await(@Nullable Leader failed, Duration timeout) throws InterruptedException {
        long start = ticker.nanos();
        lock.lock();
        try {
            while (current.isEmpty() || current.get().equals(failed)) {
                long left = timeout.toNanos() - ticker.since(start).toNanos();
                if (left <= 0) return Optional.empty();
                changed.await(left, TimeUnit.NANOSECONDS);
            }
            return current;
        } finally {
            lock.unlock();
        }
    }

    /** Registers a listener for leader changes. The listener must return quickly. */
    public Registration onChange(Runnable action) {
        Long listenerId = nextListenerId.getAndIncrement();
        listeners.put(listenerId, action);
        return () -> listeners.remove(listenerId);
    }

    /** A listener registration. Closing it removes the listener. */
    @FunctionalInterface
    public interface Registration extends AutoCloseable {
        @Override
        void close();
    }
}
