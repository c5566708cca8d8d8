package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.kelp.DataDeletion;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.PurgeMark;
import dev.kelpfs.wire.kelp.RetentionRule;
import dev.kelpfs.wire.kelp.RetentionState;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides how long deleted data is held: the retention windows, purges, running restores and snapshots of a namespace.
 * Immutable.
 *
 * <p>Source: docs/design/undelete.md, Held data.
 */
public final class RetentionPolicy {

    static final ByteString KEY = ByteString.copyFromUtf8("kelp.retention");

    /** The state's version alone, which is cheaper for every transaction to validate. */
    static final ByteString VERSION_KEY = ByteString.copyFromUtf8("kelp.retention.version");

    private final RetentionState state;
    private final List<Window> longestFirst;
    private final Map<EntryPath, List<DirectorySnapshot>> snapshots;
    private final Set<Long> snapshotIds;

    private final int maxCoveringSnapshots;

    private record Window(EntryPath path, long nanos) {}

    private RetentionPolicy(RetentionState state) {
        this.state = state;
        this.longestFirst = state.getRulesList().stream()
                .sorted(Comparator.comparingInt(rule -> -rule.getPath().length()))
                .map(rule ->
                        new Window(EntryPath.parse(rule.getPath()), rule.getWindowSeconds() * EpochNanos.PER_SECOND))
                .toList();
        this.snapshots = state.getSnapshotsList().stream()
                .collect(Collectors.groupingBy(snapshot -> EntryPath.parse(snapshot.getPath())));
        Map<EntryPath, List<DirectorySnapshot>> byDirectory = snapshots;
        this.maxCoveringSnapshots = byDirectory.keySet().stream()
                .mapToInt(root -> root.stepsFrom(EntryPath.ROOT).stream()
                        .mapToInt(step ->
                                byDirectory.getOrDefault(step, List.of()).size())
                        .sum())
                .max()
                .orElse(0);
        this.snapshotIds =
                state.getSnapshotsList().stream().map(DirectorySnapshot::getId).collect(Collectors.toSet());
    }

    static RetentionPolicy read(EntryReader store) throws IOException {
        return new RetentionPolicy(RetentionState.parseFrom(store.value(KEY).orElse(ByteString.EMPTY)));
    }

    /** Gives a store a window for all paths, unless it already has entries. */
    static void initialize(EntryStore store, StoreTransaction transaction, Duration window) throws IOException {
        if (!window.isPositive()) return;
        boolean[] hasEntries = new boolean[1];
        store.list(EntryPath.ROOT, NameRange.ALL, _ -> {
            hasEntries[0] = true;
            return false;
        });
        if (hasEntries[0]) return;
        long seconds = Math.min(window.toSeconds(), store.eventRetention().toSeconds());
        read(store)
                .replace(
                        transaction,
                        RetentionState.newBuilder()
                                .addRules(
                                        RetentionRule.newBuilder().setPath("/").setWindowSeconds(seconds)));
    }

    public RetentionState state() {
        return state;
    }

    /** Returns the content of {@link #VERSION_KEY}. */
    ByteString version() {
        return state.getVersion() == 0 ? ByteString.EMPTY : ByteString.copyFromUtf8(Long.toString(state.getVersion()));
    }

    /** Returns a positive number that no earlier state has used as an id. */
    public long nextId() {
        return state.getVersion() + 1;
    }

    /** Makes a transaction store the next state. It must have read this one through {@link ChangeLog#retention}. */
    public RetentionState replace(StoreTransaction transaction, RetentionState.Builder changed) {
        RetentionPolicy next = new RetentionPolicy(changed.setVersion(nextId()).build());
        transaction.putValue(KEY, next.state.toByteString());
        transaction.putValue(VERSION_KEY, next.version());
        return next.state;
    }

    /** Returns the window of a path in nanoseconds. Credentials and settings have none, so they never come back. */
    public long windowNanos(EntryPath path) {
        for (Window window : longestFirst) {
            if (path.isWithin(window.path)) return SecretDirectories.contains(path) ? 0 : window.nanos;
        }
        return 0;
    }

    /** Returns the longest window at or below a path, in nanoseconds. */
    public long maxWindowNanos(EntryPath path) {
        return longestFirst.stream()
                .filter(window -> window.path.isBelow(path))
                .mapToLong(Window::nanos)
                .reduce(windowNanos(path), Math::max);
    }

    /** Returns whether data that is deleted at or below a path may be held. */
    public boolean mayHoldBelow(EntryPath path) {
        return state.getRestoresCount() > 0
                || maxWindowNanos(path) > 0
                || snapshotWithin(path).isPresent();
    }

    /** Returns the time up to which the changes at a path can no longer be reverted. */
    public long horizonNanos(EntryPath path, long nowNanos) {
        return Math.max(nowNanos - windowNanos(path), purgedUntilNanos(path));
    }

    /** Returns the time of the latest purge that covered a path, or 0. */
    public long purgedUntilNanos(EntryPath path) {
        long until = 0;
        for (PurgeMark purge : state.getPurgesList()) {
            if (purge.getUntilNanos() > until && isPurgedWith(path, EntryPath.parse(purge.getPath())))
                until = purge.getUntilNanos();
        }
        return until;
    }

    /** Returns whether a purge covers a path. That of an object includes its versions, which are stored beside it. */
    public static boolean isPurgedWith(EntryPath path, EntryPath purged) {
        return path.isWithin(purged) || path.toString().startsWith(purged + ".versions/");
    }

    /** Returns whether a running restore may need a held record. */
    public boolean isLeased(long recordNumber) {
        return state.getRestoresList().stream().anyMatch(lease -> recordNumber > lease.getAfterNanos());
    }

    /** Returns the existing snapshots that reference data of a held record. */
    public List<Long> pins(DataDeletion held) {
        return held.getSnapshotsList().stream().filter(snapshotIds::contains).toList();
    }

    /** Returns whether a snapshot has been deleted. One that is newer than this policy has not. */
    boolean isDeleted(long snapshot) {
        return snapshot < nextId() && !snapshotIds.contains(snapshot);
    }

    /** Returns the highest number of snapshots that cover any one path. */
    int maxCoveringSnapshots() {
        return maxCoveringSnapshots;
    }

    /** Returns the snapshots by their directory, oldest first. */
    public Map<EntryPath, List<DirectorySnapshot>> snapshots() {
        return snapshots;
    }

    /** Returns a directory's snapshots, oldest first. */
    public List<DirectorySnapshot> snapshotsOf(EntryPath directory) {
        return snapshots.getOrDefault(directory, List.of());
    }

    public Optional<DirectorySnapshot> snapshot(EntryPath directory, String name) {
        return snapshotsOf(directory).stream()
                .filter(each -> each.getName().equals(name))
                .findAny();
    }

    /** Returns a directory at or below the path that has snapshots. */
    public Optional<EntryPath> snapshotWithin(EntryPath path) {
        return snapshots.keySet().stream().filter(root -> root.isWithin(path)).findAny();
    }

    /** Returns the directory whose {@code .snapshot} directory is or contains the path, if it has snapshots. */
    public Optional<EntryPath> viewedDirectory(EntryPath path) {
        if (snapshots.isEmpty()) return Optional.empty();
        return SnapshotPaths.candidates(path).stream()
                .map(EntryPath::parent)
                .filter(snapshots::containsKey)
                .findFirst();
    }
}
