package dev.kelpfs.sync.follow;

import dev.kelpfs.entry.EntryName;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One change to an entry: a create, update, rename or delete.
 *
 * @param timeNanos the event's time on its filer, in nanoseconds since the epoch
 * @param before the entry before the change; empty for a create
 * @param after the entry after the change; empty for a delete
 * @param signatures the signatures of the filers that already have the change
 * @param isFromOtherCluster whether a replication process made the change
 * @param deletesData whether the previous entry's data is deleted
 * @param movedTo the entry's new path if it was moved out of the followed directory, which followers see as a delete
 */
public record Change(
        long timeNanos,
        Optional<Located> before,
        Optional<Located> after,
        List<Integer> signatures,
        boolean isFromOtherCluster,
        boolean deletesData,
        Optional<String> movedTo) {
    /** An entry and its absolute path. */
    public record Located(String path, Entry entry) {}

    public Change {
        signatures = List.copyOf(signatures);
        if (before.isEmpty() && after.isEmpty())
            throw new IllegalArgumentException("a change must have an old or a new entry");
    }

    /** Creates a change that originated in this cluster. */
    public Change(long timeNanos, Optional<Located> before, Optional<Located> after, List<Integer> signatures) {
        this(timeNanos, before, after, signatures, false, true, Optional.empty());
    }

    /** Converts a metadata event, or returns empty if it describes no change. Source: docs/protocol/filer.md, Events */
    public static Optional<Change> of(SubscribeMetadataResponse event) {
        EventNotification change = event.getEventNotification();
        if (!change.hasOldEntry() && !change.hasNewEntry()) return Optional.empty();
        String newDirectory = change.getNewParentPath().isEmpty() ? event.getDirectory() : change.getNewParentPath();
        return Optional.of(new Change(
                event.getTsNs(),
                change.hasOldEntry()
                        ? Optional.of(located(event.getDirectory(), change.getOldEntry()))
                        : Optional.empty(),
                change.hasNewEntry() ? Optional.of(located(newDirectory, change.getNewEntry())) : Optional.empty(),
                change.getSignaturesList(),
                change.getIsFromOtherCluster(),
                change.getDeleteChunks(),
                Optional.empty()));
    }

    /** Returns a synthetic change that sets a path to its current state, regardless of its previous state. */
    static Change toCurrent(String path, long timeNanos, Optional<Entry> current) {
        Located located = new Located(path, current.orElse(Entry.getDefaultInstance()));
        return current.isPresent()
                ? new Change(timeNanos, Optional.empty(), Optional.of(located), List.of())
                : new Change(timeNanos, Optional.of(located), Optional.empty(), List.of());
    }

    private static Located located(String directory, Entry entry) {
        return new Located(new EntryName(directory, entry.getName()).path(), entry);
    }

    /** Returns the old and the new path, or a single path if they are the same. */
    public List<String> paths() {
        return Stream.of(before, after)
                .flatMap(Optional::stream)
                .map(Located::path)
                .distinct()
                .toList();
    }

    /** Returns whether the changed entry is a directory. */
    public boolean isDirectory() {
        return after.or(() -> before).orElseThrow().entry().getIsDirectory();
    }

    public boolean isRename() {
        return paths().size() > 1;
    }
}
