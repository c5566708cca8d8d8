package dev.kelpfs.master.simulation;

import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MasterSnapshot;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The persistent state of a Raft node. Index 0 is before the first entry. */
final class ConsensusDisk {
    /**
     * A log entry.
     *
     * @param command null for a leader's first entry
     */
    record Entry(long term, @Nullable MasterCommand command) {}

    long term;

    @Nullable
    String votedFor;
    /** Entries up to this index survive a crash. */
    int synced;

    int snapshotIndex;

    @Nullable
    MasterSnapshot snapshot;

    private final List<Entry> entries = new ArrayList<>();

    int last() {
        return entries.size();
    }

    long termAt(int index) {
        return index == 0 ? 0 : entries.get(index - 1).term;
    }

    Entry at(int index) {
        return entries.get(index - 1);
    }

    List<Entry> after(int index) {
        return List.copyOf(entries.subList(index, entries.size()));
    }

    void append(Entry entry) {
        entries.add(entry);
    }

    /** Removes the entries after this index. */
    void truncateTo(int index) {
        entries.subList(index, entries.size()).clear();
        synced = Math.min(synced, index);
    }

    /** Discards unsynced entries. */
    void loseUnsynced() {
        truncateTo(Math.max(synced, snapshotIndex));
        synced = last();
    }
}
