package dev.kelpfs.sync.follow;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One change of an entry: created, updated, renamed or deleted.
 *
 * @param timeNanos time of the event at its filer, in nanoseconds since 1970
 * @param before the entry before the change; empty if it was created
 * @param after the entry after the change; empty if it was deleted
 * @param signatures of the filers that have the change already
 * @param isFromOtherCluster whether a program for replication has made it
 * @param deletesData whether the data of the entry before is deleted
 * @param leftTo where the entry is now, if it was moved out of what is followed: for those who follow, it was deleted
 */
public record Change(
        long timeNanos, Optional<Located> before, Optional<Located> after, List<Integer> signatures, boolean isFromOtherCluster,
        boolean deletesData, Optional<String> leftTo) {
    /** An entry and its absolute path. */
    public record Located(String path, Entry entry) {}

    public Change {
        signatures = List.copyOf(signatures);
        if (before.isEmpty() && after.isEmpty()) throw new IllegalArgumentException("a change must have an old or a new entry");
    }

    /** A change that this cluster has made itself. */
    public Change(long timeNanos, Optional<Located> before, Optional<Located> after, List<Integer> signatures) {
        this(timeNanos, before, after, signatures, false, true, Optional.empty());
    }

    /** @return empty for a message that tells of no change. Source: docs/protocol/filer.md, Events */
    public static Optional<Change> of(SubscribeMetadataResponse event) {
        EventNotification change = event.getEventNotification();
        if (!change.hasOldEntry() && !change.hasNewEntry()) return Optional.empty();
        String newDirectory = change.getNewParentPath().isEmpty() ? event.getDirectory() : change.getNewParentPath();
        return Optional.of(new Change(
                event.getTsNs(),
                change.hasOldEntry() ? Optional.of(located(event.getDirectory(), change.getOldEntry())) : Optional.empty(),
                change.hasNewEntry() ? Optional.of(located(newDirectory, change.getNewEntry())) : Optional.empty(),
                change.getSignaturesList(), change.getIsFromOtherCluster(), change.getDeleteChunks(), Optional.empty()));
    }

    /** A change to the current state of a path, independent of its previous state. */
    static Change toCurrent(String path, long timeNanos, Optional<Entry> current) {
        Located located = new Located(path, current.orElse(Entry.getDefaultInstance()));
        return current.isPresent()
                ? new Change(timeNanos, Optional.empty(), Optional.of(located), List.of())
                : new Change(timeNanos, Optional.of(located), Optional.empty(), List.of());
    }

    private static Located located(String directory, Entry entry) {
        return new Located(directory.endsWith("/") ? directory + entry.getName() : directory + "/" + entry.getName(), entry);
    }

    /** The path before and the path after, if they differ; else the one path. */
    public List<String> paths() {
        return Stream.of(before, after).flatMap(Optional::stream).map(Located::path).distinct().toList();
    }

    /** Whether a directory is created, changed, renamed or deleted. */
    public boolean isOfDirectory() {
        return after.or(() -> before).orElseThrow().entry().getIsDirectory();
    }

    public boolean isRename() {
        return paths().size() > 1;
    }
}
