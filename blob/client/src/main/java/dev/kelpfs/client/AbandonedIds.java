package dev.kelpfs.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.DaemonThreads;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the ids of unconfirmed writes repeatedly, at growing intervals over more than seven hours. One deletion is
 * not enough: a server that was paused or cut off applies the write when it returns, which may be after the deletion
 * found nothing. Data that arrives even later, or after the client is closed, is left for {@code volume.fsck}.
 * Thread-safe.
 */
final class AbandonedIds implements AutoCloseable {
    private static final Duration FIRST_INTERVAL = Duration.ofSeconds(5);
    private static final int INTERVAL_FACTOR = 4;
    private static final int DELETIONS = 7;

    /** Beyond this number, further ids are deleted only once, by their upload. */
    private static final int MAX_IDS = 100_000;

    private record Pending(FileId id, int deletions, long dueNanos) {}

    private final Consumer<List<FileId>> delete;
    private final Ticker ticker;

    @GuardedBy("this")
    private final Queue<Pending> pending;

    /** Started with the first id, because most clients never have one. */
    @GuardedBy("this")
    private @Nullable PeriodicTask task;

    @GuardedBy("this")
    private boolean closed;

    /**
     * Creates an empty set.
     *
     * @param delete deletes files on a best-effort basis
     */
    AbandonedIds(Consumer<List<FileId>> delete, Ticker ticker) {
        this.delete = delete;
        this.ticker = ticker;
        long origin = ticker.nanos();
        this.pending = new PriorityQueue<>(Comparator.comparingLong(id -> id.dueNanos - origin));
    }

    synchronized void add(FileId id) {
        if (closed || pending.size() >= MAX_IDS) return;
        pending.add(new Pending(id, 0, ticker.nanos() + FIRST_INTERVAL.toNanos()));
        if (task == null) {
            task = new PeriodicTask(
                            "deleting abandoned uploads",
                            DaemonThreads.named("kelp-client-abandoned"),
                            ticker,
                            FIRST_INTERVAL,
                            this::deleteDue)
                    .start();
        }
    }

    /** Deletes the ids whose interval has passed, in one batch. */
    void deleteDue() {
        List<FileId> due = takeDue();
        if (!due.isEmpty()) delete.accept(due);
    }

    private synchronized List<FileId> takeDue() {
        long now = ticker.nanos();
        List<FileId> due = new ArrayList<>();
        while (!pending.isEmpty() && now - pending.element().dueNanos >= 0) {
            Pending next = pending.remove();
            due.add(next.id);
            int deletions = next.deletions + 1;
            long interval = FIRST_INTERVAL.toNanos() * (long) Math.pow(INTERVAL_FACTOR, deletions);
            if (deletions < DELETIONS) pending.add(new Pending(next.id, deletions, now + interval));
        }
        return due;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (task != null) task.stop();
    }
}
