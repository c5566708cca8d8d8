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

/** Tracks who leads, and lets callers wait for a leader. Safe for all threads. */
public final class LeaderTracker {
    private final Supplier<ServerAddress> self;
    private final Ticker ticker;
    /** Listeners in the order of their registration. */
    private final NavigableMap<Long, Runnable> listeners = new ConcurrentSkipListMap<>();
    private final AtomicLong nextListenerId = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed;
    /** Written under the lock. */
    private volatile Optional<Leader> current = Optional.empty();
    private volatile long term;
    private volatile boolean sawLeader;

    /** A leader and its term; may be this master itself. */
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

    /** @param self supplies the current address of this master */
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

    /** True once a leader was known since the start of this process. */
    public boolean hasSeenLeader() {
        return sawLeader;
    }

    /**
     * Waits for a leader other than the one that failed.
     *
     * @param failed null to accept any leader
     * @return the leader; empty if there was none in time
     */
    public Optional<Leader> await(@Nullable Leader failed, Duration longest) throws InterruptedException {
        long start = ticker.nanos();
        lock.lock();
        try {
            while (current.isEmpty() || current.get().equals(failed)) {
                long left = longest.toNanos() - ticker.since(start).toNanos();
                if (left <= 0) return Optional.empty();
                changed.await(left, TimeUnit.NANOSECONDS);
            }
            return current;
        } finally {
            lock.unlock();
        }
    }

    /** Registers a listener for changes of the leader. It must be quick. */
    public Listening onChange(Runnable action) {
        Long listenerId = nextListenerId.getAndIncrement();
        listeners.put(listenerId, action);
        return () -> listeners.remove(listenerId);
    }

    /** Removes a listener. */
    @FunctionalInterface
    public interface Listening extends AutoCloseable {
        @Override
        void close();
    }
}
