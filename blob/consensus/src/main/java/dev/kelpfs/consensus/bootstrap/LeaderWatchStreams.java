package dev.kelpfs.consensus.bootstrap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.wire.kelp.LeaderView;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Streams the current leader and members to all watchers. An update is sent immediately after every change, and
 * repeated once a second (less often with many watchers) for servers that cannot reach the leader. A single thread
 * sends all updates; a stalled client is skipped and catches up on the next repeat. Thread-safe.
 */
public final class LeaderWatchStreams implements AutoCloseable {
    private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(1);
    /**
     * Target rate of repeated updates across all streams. Each update is a separate packet and costs the leader as much
     * as a heartbeat.
     */
    private static final int MAX_REPEATED_PER_SECOND = 100;
    /**
     * Maximum multiple of the base repeat interval. Volume servers consider a cluster lost after 30 seconds of silence
     * and may then switch to another cluster.
     */
    private static final int MAX_INTERVAL_FACTOR = 10;

    private static final int MAX_STREAMS = 20_000;

    private final Supplier<LeaderView> view;
    private final Set<ServerCallStreamObserver<LeaderView>> open = ConcurrentHashMap.newKeySet();
    private final Thread sender =
            Thread.ofVirtual().name("kelp-master-leader-streams").unstarted(this::send);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition wake;

    @GuardedBy("lock")
    private boolean changed;

    /**
     * Creates the streams.
     *
     * @param view supplies the current leader and members
     */
    public LeaderWatchStreams(Supplier<LeaderView> view, Ticker ticker) {
        this.view = view;
        this.wake = ticker.newCondition(lock);
    }

    public void start() {
        sender.start();
    }

    /** Schedules the view to be sent, because the leader may have changed. */
    public void changed() {
        lock.lock();
        try {
            changed = true;
            wake.signal();
        } finally {
            lock.unlock();
        }
    }

    void add(ServerCallStreamObserver<LeaderView> stream) {
        if (open.size() >= MAX_STREAMS) {
            stream.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription("too many leader watch streams on this master (limit " + MAX_STREAMS + ")")
                    .asRuntimeException());
            return;
        }
        stream.setOnCancelHandler(() -> open.remove(stream));
        open.add(stream);
        changed();
    }

    private void send() {
        try {
            while (true) {
                LeaderView current = view.get();
                for (ServerCallStreamObserver<LeaderView> stream : open) send(stream, current);
                pause();
            }
        } catch (InterruptedException e) {
            for (ServerCallStreamObserver<LeaderView> stream : open) {
                if (stream.isCancelled()) continue;
                stream.onError(Status.UNAVAILABLE
                        .withDescription("this master is shutting down")
                        .asRuntimeException());
            }
        }
    }

    /** Blocks until there is a change, or the view is due to be repeated. */
    @SuppressWarnings("WaitNotInLoop") // A spurious wakeup is harmless: it only resends the view early.
    private void pause() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!changed && open.isEmpty()) wake.await();
            if (!changed) wake.await(pause(open.size()).toNanos(), TimeUnit.NANOSECONDS);
            changed = false;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the repeat interval for the given number of streams. */
    static Duration pause(int streams) {
        return Duration.ofNanos(
                REPEAT_INTERVAL.toNanos() * Math.clamp(streams / MAX_REPEATED_PER_SECOND, 1, MAX_INTERVAL_FACTOR));
    }

    private void send(ServerCallStreamObserver<LeaderView> stream, LeaderView current) {
        if (stream.isCancelled()) open.remove(stream);
        else if (stream.isReady()) stream.onNext(current);
    }

    @Override
    public void close() {
        Interrupts.stop(sender);
    }
}
