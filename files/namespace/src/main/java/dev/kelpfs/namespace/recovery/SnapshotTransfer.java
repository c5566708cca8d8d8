package dev.kelpfs.namespace.recovery;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.namespace.changelog.SnapshotRows;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.PinnedChunks;
import dev.kelpfs.wire.kelp.PreservedEntry;
import dev.kelpfs.wire.kelp.SnapshotImport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes what snapshots preserve, for backups and key rotation. Thread-safe.
 *
 * <p>Source: docs/design/undelete.md, Backups and key rotation.
 */
public final class SnapshotTransfer {
    private final RecoveryStore metadata;
    private final Snapshots snapshots;

    SnapshotTransfer(RecoveryStore metadata, Snapshots snapshots) {
        this.metadata = metadata;
        this.snapshots = snapshots;
    }

    /** Visits a snapshot's state of each path that has changed since, up to the start of this call. */
    public void export(long id, ItemVisitor<PreservedEntry> visitor) throws NamespaceException, IOException {
        DirectorySnapshot snapshot = existing(metadata.policy(), id);
        metadata.log().moves().awaitNone(EntryPath.parse(snapshot.getPath()));
        Snapshots.visitChanged(metadata.store(), snapshot, path -> {
            PreservedEntry.Builder preserved = PreservedEntry.newBuilder().setPath(path.toString());
            metadata.namespace()
                    .find(snapshot, path)
                    .ifPresent(entry -> preserved.setEntry(
                            entry.toBuilder().clearHardLinkId().clearHardLinkCounter()));
            visitor.visit(preserved.build());
        });
        // The rows of a deleted snapshot may have been removed before they were read.
        existing(metadata.policy(), id);
    }

    /**
     * Applies an import atomically. Repeating it is harmless.
     *
     * @return the snapshot as it is registered here
     */
    public DirectorySnapshot apply(SnapshotImport request) throws NamespaceException, IOException {
        DirectorySnapshot named = request.getSnapshot();
        long id = named.getId() != 0 ? named.getId() : register(named).getId();
        return metadata.change((changes, policy, _) -> {
            DirectorySnapshot snapshot = existing(policy, id);
            for (PreservedEntry preserved : request.getEntriesList()) {
                EntryPath path = EntryPath.parseStored(preserved.getPath());
                if (!path.isWithin(EntryPath.parse(snapshot.getPath())))
                    throw RecoveryStore.invalid(path + " is outside " + snapshot.getPath());
                new SnapshotRows(id)
                        .put(
                                changes.steps(),
                                path,
                                preserved.hasEntry() ? Optional.of(preserved.getEntry()) : Optional.empty());
            }
            for (PinnedChunks pinned : request.getPinsList()) {
                changes.steps().shared().pin(pinned.getSnapshotsList(), pinned.getChunksList());
                // Like staged data, these have no window, and so go with their last snapshot.
                if (!pinned.getFormerPath().isEmpty())
                    changes.steps()
                            .releaseData(
                                    EntryPath.parseStored(pinned.getFormerPath()),
                                    true,
                                    pinned.getChunksList(),
                                    List.of());
            }
            return snapshot;
        });
    }

    private DirectorySnapshot register(DirectorySnapshot named) throws NamespaceException, IOException {
        Optional<DirectorySnapshot> known = metadata.policy()
                .snapshot(EntryPath.parse(named.getPath()), named.getName())
                .filter(found -> found.getCreatedEpochSeconds() == named.getCreatedEpochSeconds());
        return known.isPresent() ? known.get() : snapshots.create(named);
    }

    private static DirectorySnapshot existing(RetentionPolicy policy, long id) throws NamespaceException {
        return policy.state().getSnapshotsList().stream()
                .filter(snapshot -> snapshot.getId() == id)
                .findAny()
                .orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, "snapshot " + id));
    }
}
