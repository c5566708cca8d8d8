package dev.kelpfs.namespace.changelog;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.wire.kelp.DirectoryMove;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks directory renames whose per-entry events and versions have not been written yet. Until they are, the rename
 * counts as the latest change to everything below both paths. Otherwise a peer could receive a moved entry with its old
 * version, and if a power loss then undid the rename here, two different states would share one version. Modified only
 * by the group commit writer; readable by any thread.
 */
public final class PendingRenames {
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

        boolean affects(EntryPath path) {
            return path.isBelow(from) || path.isBelow(to);
        }
    }

    PendingRenames(EntryStore store) throws IOException {
        this.store = store;
        for (JournalRecord open : recorded()) committed(open.number(), DirectoryMove.parseFrom(open.bytes()));
    }

    /** Returns the journal records, each a {@link DirectoryMove}. */
    public List<JournalRecord> recorded() throws IOException {
        List<JournalRecord> open = new ArrayList<>();
        store.read(Journal.MOVES, 0, open::add);
        return open;
    }

    /** Returns whether any rename is, or may be, pending. */
    public boolean isAny() {
        return !moves.isEmpty();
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

    /** Returns the current path of an entry that was below the old path of a pending rename. */
    public Optional<EntryPath> currentPathOf(EntryPath path) {
        return moves.values().stream()
                .filter(move -> path.isBelow(move.from))
                .map(move -> path.moved(move.from, move.to))
                .findFirst();
    }

    /** Registers a rename before its commit, so that no reader sees a renamed directory that is not tracked here. */
    void begin(long nanos, DirectoryMove move) {
        moves.put(nanos, Move.of(move, false));
    }

    void committed(long nanos, DirectoryMove move) {
        moves.put(nanos, Move.of(move, true));
    }

    /** Removes a rename once all events for its contents are published. */
    void end(long nanos) {
        moves.remove(nanos);
    }

    /**
     * Returns the timestamp of the latest pending rename that affects a path, or 0 if there is none. Returns empty if
     * the outcome of such a rename is unknown.
     */
    OptionalLong nanosOf(EntryPath path) {
        long latest = 0;
        for (Map.Entry<Long, Move> each : moves.entrySet()) {
            if (!each.getValue().affects(path)) continue;
            if (!each.getValue().isCommitted) return OptionalLong.empty();
            latest = Math.max(latest, each.getKey());
        }
        return OptionalLong.of(latest);
    }
}
