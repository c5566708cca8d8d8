package dev.kelpfs.namespace.recovery;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.RecoveryChanges;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.namespace.changelog.SharedRows;
import dev.kelpfs.namespace.changelog.SnapshotRows;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.RetentionState;
import dev.kelpfs.wire.kelp.SnapshotDiffRequest;
import dev.kelpfs.wire.kelp.SnapshotDifference;
import dev.kelpfs.wire.kelp.SnapshotSchedule;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, compares and deletes the snapshots of directories. Creating one only registers it; see {@link SnapshotRows}
 * for what later changes preserve. Thread-safe.
 */
public final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    /** The first change of an entry writes a row for each snapshot that covers it. */
    private static final int MAX_PER_DIRECTORY = 100;

    private static final int MAX_TOTAL = 2000;
    private static final int PAGE_ROWS = 1000;
    private static final int PAGE_BYTES = 4 << 20;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final DateTimeFormatter SCHEDULED_NAME =
            DateTimeFormatter.ofPattern("'auto-'yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final RecoveryStore metadata;

    Snapshots(RecoveryStore metadata) {
        this.metadata = metadata;
    }

    /** Creates a snapshot with every change that was acknowledged before this call. */
    public DirectorySnapshot create(EntryPath directory, String name) throws NamespaceException, IOException {
        return create(named(directory, name).build());
    }

    private DirectorySnapshot.Builder named(EntryPath directory, String name) {
        return DirectorySnapshot.newBuilder()
                .setPath(directory.toString())
                .setName(name)
                .setCreatedEpochSeconds(metadata.clock().instant().getEpochSecond());
    }

    /** Creates a snapshot with the given properties, except for its id and its position in the change log. */
    DirectorySnapshot create(DirectorySnapshot properties) throws NamespaceException, IOException {
        EntryPath directory = EntryPath.parse(properties.getPath());
        String name = properties.getName();
        if (!NAME.matcher(name).matches() || name.endsWith(".versions"))
            throw RecoveryStore.invalid(
                    "a snapshot name has 1 to 64 letters, digits, dots, hyphens and underscores, got \"" + name + "\"");
        DirectorySnapshot created = metadata.change(List.of(directory), (changes, policy, _) -> {
            requireEligible(changes, directory);
            if (policy.snapshot(directory, name).isPresent())
                throw new NamespaceException(Reason.ALREADY_EXISTS, "snapshot " + name + " of " + directory);
            if (policy.snapshotsOf(directory).size() >= MAX_PER_DIRECTORY
                    || policy.state().getSnapshotsCount() >= MAX_TOTAL)
                throw RecoveryStore.invalid("the limits are " + MAX_PER_DIRECTORY + " snapshots per directory and "
                        + MAX_TOTAL + " in total");
            List<DirectorySnapshot> older = policy.snapshotsOf(directory);
            DirectorySnapshot snapshot = properties.toBuilder()
                    .setReaders((older.isEmpty() ? properties : older.getLast()).getReaders())
                    .setId(policy.nextId())
                    .setAfterNanos(metadata.log().latestNanos())
                    .build();
            policy.replace(changes.steps(), policy.state().toBuilder().addSnapshots(snapshot));
            return snapshot;
        });
        LOG.info("created snapshot {} of {}", name, directory);
        return created;
    }

    private void requireEligible(RecoveryChanges changes, EntryPath directory) throws NamespaceException, IOException {
        RetentionPolicy policy = metadata.log().retention(changes.steps());
        if (policy.viewedDirectory(directory).isPresent())
            throw new NamespaceException(Reason.READ_ONLY, directory + " belongs to a snapshot");
        boolean hasSecrets = SecretDirectories.contains(directory)
                || !SecretDirectories.below(directory).isEmpty();
        if (hasSecrets
                || metadata.buckets().directory().isWithin(directory)
                || metadata.buckets().isUploads(directory)) {
            throw RecoveryStore.invalid(directory
                    + " contains buckets, uploads or the cluster's settings; choose a bucket or another directory");
        }
        Entry entry = changes.find(directory).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, directory));
        if (!EntryMode.isDirectory(entry)) throw new NamespaceException(Reason.IS_FILE, directory);
        if (!policy.snapshotsOf(directory).isEmpty()) return;
        // A versioned object of that name is a sibling directory.
        for (String name : List.of(SnapshotPaths.DIRECTORY, SnapshotPaths.DIRECTORY + ".versions")) {
            if (changes.find(directory.child(name)).isPresent())
                throw RecoveryStore.invalid("snapshots would hide " + directory.child(name) + "; rename it first");
        }
    }

    /** Deletes a snapshot. The data that only it holds is released in the background. */
    public DirectorySnapshot delete(EntryPath directory, String name) throws NamespaceException, IOException {
        DirectorySnapshot deleted = metadata.change(List.of(directory), (changes, policy, _) -> {
            DirectorySnapshot snapshot = policy.snapshot(directory, name).orElseThrow(() -> notFound(directory, name));
            if (policy.state().getRestoresList().stream().anyMatch(lease -> lease.getSnapshot() == snapshot.getId()))
                throw new NamespaceException(Reason.BUSY, "snapshot " + name + " is being restored");
            policy.replace(
                    changes.steps(),
                    policy.state().toBuilder()
                            .removeSnapshots(policy.state().getSnapshotsList().indexOf(snapshot))
                            .addDeletedSnapshots(snapshot.getId()));
            return snapshot;
        });
        LOG.info("deleted snapshot {} of {}", name, directory);
        return deleted;
    }

    /** Sets or removes the schedule of a directory. */
    public RetentionState schedule(SnapshotSchedule schedule) throws NamespaceException, IOException {
        EntryPath directory = EntryPath.parse(schedule.getPath());
        boolean isSet = schedule.getIntervalSeconds() != 0;
        if (isSet
                && (schedule.getIntervalSeconds() < 0
                        || schedule.getKeep() < 1
                        || schedule.getKeep() >= MAX_PER_DIRECTORY))
            throw RecoveryStore.invalid(
                    "a schedule needs a positive interval and keeps 1 to " + (MAX_PER_DIRECTORY - 1) + " snapshots");
        return metadata.change(List.of(directory), (changes, policy, _) -> {
            if (isSet) requireEligible(changes, directory);
            RetentionState.Builder next = policy.state().toBuilder().clearSchedules();
            policy.state().getSchedulesList().stream()
                    .filter(other -> !other.getPath().equals(directory.toString()))
                    .forEach(next::addSchedules);
            if (isSet) next.addSchedules(schedule.toBuilder().setPath(directory.toString()));
            return policy.replace(changes.steps(), next);
        });
    }

    /**
     * Visits the differences at or below a path between a snapshot and a later one or the current state, in no
     * particular order.
     */
    public void diff(SnapshotDiffRequest request, ItemVisitor<SnapshotDifference> visitor)
            throws NamespaceException, IOException {
        RetentionPolicy policy = metadata.policy();
        EntryPath root = EntryPath.parse(request.getPath());
        DirectorySnapshot from = covering(policy, root, request.getFrom());
        Optional<DirectorySnapshot> to =
                request.getTo().isEmpty() ? Optional.empty() : Optional.of(covering(policy, root, request.getTo()));
        if (to.filter(later -> later.getId() < from.getId()).isPresent())
            throw RecoveryStore.invalid("snapshot " + request.getTo() + " is older than " + request.getFrom());
        metadata.log().moves().awaitNone(root);
        Namespace namespace = metadata.namespace();
        visitChanged(metadata.store(), from, path -> {
            if (!path.isWithin(root) || metadata.buckets().isUploads(path)) return;
            Optional<Entry> before = namespace.find(from, path).map(RestoreScope::comparable);
            Optional<Entry> after = (to.isPresent() ? namespace.find(to.get(), path) : namespace.find(path))
                    .map(RestoreScope::comparable);
            if (before.equals(after)) return;
            SnapshotDifference.Builder difference =
                    SnapshotDifference.newBuilder().setPath(path.toString());
            if (before.isEmpty()) difference.setKind(SnapshotDifference.Kind.CREATED);
            if (after.isEmpty()) difference.setKind(SnapshotDifference.Kind.DELETED);
            visitor.visit(difference.build());
        });
    }

    /** Returns the snapshot with a name of the path or its closest ancestor that has one. */
    static DirectorySnapshot covering(RetentionPolicy policy, EntryPath path, String name) throws NamespaceException {
        return path.stepsFrom(EntryPath.ROOT).reversed().stream()
                .flatMap(directory -> policy.snapshot(directory, name).stream())
                .findFirst()
                .orElseThrow(() -> notFound(path, name));
    }

    private static NamespaceException notFound(EntryPath directory, String name) {
        return RecoveryStore.invalid(directory + " has no snapshot \"" + name + "\"");
    }

    /** Visits the paths that have changed since a snapshot was created. */
    static void visitChanged(EntryStore store, DirectorySnapshot snapshot, ItemVisitor<EntryPath> visitor)
            throws IOException {
        EntryPath index = new SnapshotRows(snapshot.getId()).index();
        visitRows(store, index, listed -> {
            EntryPath directory = EntryPath.parseStored(listed.getContent().toStringUtf8());
            visitRows(store, index.child(listed.getName()), row -> visitor.visit(directory.child(row.getName())));
        });
    }

    private static void visitRows(EntryStore store, EntryPath directory, ItemVisitor<Entry> visitor)
            throws IOException {
        for (NameRange rest = NameRange.ALL; ; ) {
            List<Entry> page = new ArrayList<>();
            int[] bytes = new int[1];
            store.list(directory, rest, row -> {
                page.add(row);
                bytes[0] += row.getContent().size();
                return page.size() < PAGE_ROWS && bytes[0] < PAGE_BYTES;
            });
            if (page.isEmpty()) return;
            for (Entry row : page) visitor.visit(row);
            rest = NameRange.after(page.getLast().getName());
        }
    }

    /** Follows the schedules, and removes the rows of deleted snapshots. */
    void maintain() throws NamespaceException, IOException {
        RetentionPolicy policy = metadata.log().retention();
        RetentionState state = policy.state();
        if (state.getDeletedSnapshotsCount() > 0 && removeSharedRows(policy)) {
            for (long id : state.getDeletedSnapshotsList()) removeRows(new SnapshotRows(id));
        }
        NamespaceException failure = null;
        for (SnapshotSchedule schedule : state.getSchedulesList()) {
            try {
                follow(schedule);
            } catch (NamespaceException e) {
                // Another leader was faster, or the directory is gone for now.
                if (e.reason() != Reason.ALREADY_EXISTS && e.reason() != Reason.NOT_FOUND) failure = e;
            }
        }
        if (failure != null) throw failure;
    }

    private void follow(SnapshotSchedule schedule) throws NamespaceException, IOException {
        EntryPath directory = EntryPath.parse(schedule.getPath());
        List<DirectorySnapshot> existing =
                new ArrayList<>(metadata.log().retention().snapshotsOf(directory));
        existing.removeIf(snapshot -> !snapshot.getScheduled());
        while (existing.size() > schedule.getKeep())
            delete(directory, existing.removeFirst().getName());
        long now = metadata.clock().instant().getEpochSecond();
        long due = now - now % schedule.getIntervalSeconds();
        if (!existing.isEmpty() && existing.getLast().getCreatedEpochSeconds() >= due) return;
        create(named(directory, SCHEDULED_NAME.format(Instant.ofEpochSecond(now)))
                .setScheduled(true)
                .build());
        if (existing.size() == schedule.getKeep())
            delete(directory, existing.getFirst().getName());
    }

    /** Returns false if some rows must wait for the next call. */
    private boolean removeSharedRows(RetentionPolicy policy) throws IOException {
        List<EntryPath> batch = new ArrayList<>();
        boolean[] isComplete = {true};
        for (EntryPath directory : SharedRows.DIRECTORIES) {
            visitRows(metadata.store(), directory, row -> {
                if (SharedRows.isGarbage(row, policy)) batch.add(directory.child(row.getName()));
                if (batch.size() < PAGE_ROWS) return;
                isComplete[0] &= metadata.log().removeGarbage(batch);
                batch.clear();
            });
        }
        return (batch.isEmpty() || metadata.log().removeGarbage(batch)) && isComplete[0];
    }

    private void removeRows(SnapshotRows rows) throws NamespaceException, IOException {
        List<EntryPath> batch = new ArrayList<>();
        ItemVisitor<EntryPath> remover = row -> {
            if (batch.add(row) && batch.size() >= PAGE_ROWS) remove(batch);
        };
        ItemVisitor<EntryPath> directories = directory -> {
            visitRows(metadata.store(), directory, row -> remover.visit(directory.child(row.getName())));
            remover.visit(directory);
        };
        visitRows(
                metadata.store(),
                rows.index(),
                listed -> directories.visit(rows.index().child(listed.getName())));
        directories.visit(rows.links());
        batch.add(rows.index());
        remove(batch);
        metadata.change((changes, policy, _) -> policy.replace(
                changes.steps(),
                policy.state().toBuilder()
                        .clearDeletedSnapshots()
                        .addAllDeletedSnapshots(policy.state().getDeletedSnapshotsList().stream()
                                .filter(id -> id != rows.id())
                                .toList())));
    }

    private void remove(List<EntryPath> rows) throws IOException {
        StoreTransaction transaction = metadata.log().begin();
        rows.forEach(transaction::deleteQuietly);
        metadata.log().commit(transaction);
        rows.clear();
    }
}
