package dev.kelpfs.namespace.recovery;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.ImpliedDirectory;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.namespace.changelog.SnapshotRows;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreLease;
import dev.kelpfs.wire.kelp.RestoreRequest;
import dev.kelpfs.wire.kelp.RestoreStep.Action;
import java.util.Optional;

/**
 * A validated restore request.
 *
 * @param target where {@code root} is restored
 * @param afterNanos the changes after this time are reverted
 * @param startedNanos the changes after this time are left alone
 */
record RestoreScope(
        RestoreRequest request,
        EntryPath root,
        EntryPath target,
        long afterNanos,
        long startedNanos,
        Optional<DirectorySnapshot> snapshot) {
    /** Validates a new request. */
    static RestoreScope of(RestoreRequest request, RecoveryStore metadata, RetentionPolicy policy, long nowNanos)
            throws NamespaceException {
        EntryPath root = EntryPath.parse(request.getPath());
        EntryPath target = target(request);
        if (!target.equals(root) && (target.isWithin(root) || root.isWithin(target)))
            throw RecoveryStore.invalid("the target " + target + " must be outside " + root);
        if (SecretDirectories.contains(root)
                || SecretDirectories.contains(target)
                || (!target.equals(root) && !SecretDirectories.below(target).isEmpty()))
            throw RecoveryStore.invalid("the directories with credentials and settings are not restored");
        if (root.isWithin(SnapshotRows.ROOT) || policy.viewedDirectory(root).isPresent())
            throw RecoveryStore.invalid(root + " belongs to a snapshot; name the live path and the snapshot");
        if (request.getRemoveNewer() && (request.hasDeletedSinceNanos() || !target.equals(root)))
            throw RecoveryStore.invalid(
                    "newer entries can only be removed when a time or a snapshot is restored in place");
        if (request.hasSnapshot()) {
            DirectorySnapshot snapshot = Snapshots.covering(policy, root, request.getSnapshot());
            return new RestoreScope(request, root, target, snapshot.getAfterNanos(), nowNanos, Optional.of(snapshot));
        }
        if (policy.maxWindowNanos(root) == 0)
            throw RecoveryStore.invalid(
                    root + " has no retention window, so deleted data is not kept; set one with fs.retention");
        long earliest =
                Math.max(nowNanos - policy.maxWindowNanos(root), metadata.log().droppedUntilNanos());
        long after = request.hasAtNanos() ? request.getAtNanos() : Math.max(earliest, request.getDeletedSinceNanos());
        if (request.getSourceCase() == RestoreRequest.SourceCase.SOURCE_NOT_SET)
            throw RecoveryStore.invalid("a restore needs a time or a snapshot");
        if (after > nowNanos) throw RecoveryStore.invalid(RecoveryStore.text(after) + " is in the future");
        if (after < earliest) {
            throw RecoveryStore.invalid(RecoveryStore.text(after) + " is outside the retention window of " + root
                    + "; the earliest time is " + RecoveryStore.text(earliest));
        }
        return new RestoreScope(request, root, target, after, nowNanos, Optional.empty());
    }

    /** Returns the scope of a running restore. */
    static RestoreScope of(RestoreJob job, RestoreLease lease, RetentionPolicy policy) {
        return new RestoreScope(
                job.getRequest(),
                EntryPath.parse(lease.getPath()),
                target(job.getRequest()),
                lease.getAfterNanos(),
                job.getStartedNanos(),
                policy.state().getSnapshotsList().stream()
                        .filter(each -> each.getId() == lease.getSnapshot())
                        .findAny());
    }

    private static EntryPath target(RestoreRequest request) {
        return EntryPath.parse(request.getTarget().isEmpty() ? request.getPath() : request.getTarget());
    }

    boolean isInPlace() {
        return target.equals(root);
    }

    boolean isUndelete() {
        return request.hasDeletedSinceNanos();
    }

    EntryPath destination(EntryPath source) {
        return isInPlace() ? source : source.moved(root, target);
    }

    /** Decides what to do with a path, provided that the data exists. */
    Action decide(Optional<Entry> past, Optional<Entry> current, boolean isBucket) {
        if (current.isEmpty()) return past.isEmpty() ? Action.UNCHANGED : Action.CREATE;
        if (past.isEmpty()) {
            if (!isInPlace() || isUndelete()) return Action.UNCHANGED;
            return request.getRemoveNewer() ? Action.REMOVE : Action.KEEP_NEWER;
        }
        boolean isDirectory = EntryMode.isDirectory(current.get());
        if (isDirectory != EntryMode.isDirectory(past.get()))
            return request.getRemoveNewer() ? Action.OVERWRITE : Action.KEEP_NEWER;
        // Reverting a bucket's settings could turn off its versioning, its locks or its access rules.
        if ((isDirectory && isBucket) || comparable(past.get()).equals(comparable(current.get())))
            return Action.UNCHANGED;
        if (request.getOverwrite()) return Action.OVERWRITE;
        return isDirectory
                        && past.get().getChunksCount() == 0
                        && past.get().getContent().isEmpty()
                ? Action.UNCHANGED
                : Action.KEEP_NEWER;
    }

    /** Returns an entry without what differs between a file and its restored copy. */
    static Entry comparable(Entry entry) {
        Entry.Builder plain = ImpliedDirectory.unmark(entry).toBuilder()
                .clearName()
                .clearHardLinkId()
                .clearHardLinkCounter()
                .clearRemoteEntry();
        FuseAttributes.Builder attributes = plain.getAttributesBuilder();
        attributes
                .clearInode()
                .clearCrtime()
                .clearCtime()
                .clearCtimeNs()
                .clearAtime()
                .clearAtimeNs();
        if (EntryMode.isDirectory(entry)) attributes.clearMtime().clearMtimeNs();
        for (FileChunk.Builder chunk : plain.getChunksBuilderList()) {
            // A copy keeps the time and the checksum, which then identify the content.
            if (chunk.getModifiedTsNs() != 0 && !chunk.getETag().isEmpty())
                chunk.clearFid().clearFileId().clearIsCompressed();
        }
        return plain.build();
    }
}
