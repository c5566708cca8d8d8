package dev.kelpfs.namespace.changelog;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.kelp.DirectoryMove;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks directory renames whose per-entry events have not been written yet. Until they are, nothing at either path may
 * change, or subscribers would see the events out of order. Modified only by the log's writer; readable by any thread.
 */
public final class PendingRenames {
    private static final Duration WAIT = Duration.ofMillis(100);
    private static final int MAX_WAITS = 600;

    private final EntryStore store;
    /** Pending renames, keyed by the timestamp of the rename event, which is also the journal record number. */
    private final Map<Long, Move> moves = new ConcurrentHashMap<>();

    /**
     * A pending rename.
     *
     * @param isCommitted false while it is being written or its outcome is unknown
     */
    private record Move(EntryPath from, EntryPath to, boolean isCommitted) {
        static Move of(DirectoryMove move, boolean isCommitted) {
            return new Move(EntryPath.parse(move.getFrom()), EntryPath.parse(move.getTo()), isCommitted);
        }

        boolean blocks(StoreChange change) {
            return switch (change) {
                case StoreChange.Put put -> covers(put.path());
                case StoreChange.Delete delete -> overlaps(delete.path());
                case StoreChange.Move move -> overlaps(move.from()) || overlaps(move.to());
                // The remaining events would look like changes after a new snapshot or the start of a restore.
                case StoreChange.PutValue put -> put.key().equals(RetentionPolicy.KEY);
                default -> false;
            };
        }

        private boolean covers(EntryPath path) {
            return path.equals(from) || path.equals(to) || path.isBelow(from) || path.isBelow(to);
        }

        private boolean overlaps(EntryPath path) {
            return covers(path) || from.isBelow(path) || to.isBelow(path);
        }
    }

    PendingRenames(EntryStore store) throws IOException {
        this.store = store;
        reload();
    }

    /** Reads the pending renames from the store. */
    void reload() throws IOException {
        moves.clear();
        for (JournalRecord open : recorded()) committed(open.number(), DirectoryMove.parseFrom(open.bytes()));
    }

    /** Returns the journal records, each a {@link DirectoryMove}. */
    public List<JournalRecord> recorded() throws IOException {
        List<JournalRecord> open = new ArrayList<>();
        store.read(Journal.MOVES, 0, open::add);
        return open;
    }

    /** Returns whether the given rename is, or may be, pending. */
    public boolean isOpen(DirectoryMove move) {
        return moves.containsValue(Move.of(move, false)) || moves.containsValue(Move.of(move, true));
    }

    /**
     * Resolves the outcome of a directory rename whose commit reported a failure. Both paths must have stayed locked
     * since then, and the store must have applied a later change.
     *
     * @return the journal record number, or empty if the rename was not applied
     */
    public OptionalLong find(DirectoryMove move) throws IOException {
        for (JournalRecord open : recorded()) {
            if (!open.bytes().equals(move.toByteString())) continue;
            committed(open.number(), move);
            return OptionalLong.of(open.number());
        }
        moves.values().remove(Move.of(move, false));
        return OptionalLong.empty();
    }

    /** Registers a rename before its commit, so that no reader sees a renamed directory that is not tracked here. */
    void begin(long nanos, DirectoryMove move) {
        moves.put(nanos, Move.of(move, false));
    }

    void committed(long nanos, DirectoryMove move) {
        moves.put(nanos, Move.of(move, true));
    }

    /** Removes a rename once all events for its contents are published. */
    synchronized void end(long nanos) {
        moves.remove(nanos);
        notifyAll();
    }

    /** Returns whether any of the changes must wait for a pending rename. */
    boolean blocks(List<StoreChange> changes) {
        return !moves.isEmpty()
                && moves.values().stream().anyMatch(move -> changes.stream().anyMatch(move::blocks));
    }

    /**
     * Waits until the events of all renames at, above or below a path have been published.
     *
     * @throws IOException if that takes longer than a minute
     */
    public void awaitNone(EntryPath path) throws IOException {
        List<StoreChange> probe = List.of(new StoreChange.Delete(path));
        for (int waits = 0; blocks(probe); waits++) {
            if (waits == MAX_WAITS) throw new IOException("a directory rename at " + path + " is still in progress");
            try {
                awaitEnd(probe, WAIT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for a directory rename at " + path);
            }
        }
    }

    /** Waits until some rename ends or the timeout elapses, unless the changes are no longer blocked. */
    @SuppressWarnings("WaitNotInLoop") // the caller retries, so an early return is harmless
    synchronized void awaitEnd(List<StoreChange> changes, Duration timeout) throws InterruptedException {
        if (blocks(changes)) wait(timeout.toMillis());
    }
}
