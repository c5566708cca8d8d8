package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.chunks.ClusterChunkStore;
import dev.kelpfs.client.AssignedIds;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a filer's chunks. Each id is recorded in the filer's store before data is written under it, so orphaned data
 * is deleted even after a crash. An in-process volume server is called directly for the volumes it hosts. Otherwise the
 * volume's first server is tried, and the others only if that fails.
 *
 * <p>A chunk is synced on every replica before its id is returned. The exception is a chunk in relaxed mode whose only
 * replica is in this process, because its loss can be detected at startup ({@link UndoLog}).
 */
public final class RecordedChunkStore implements ChunkStore {
    private static final Logger LOG = LoggerFactory.getLogger(RecordedChunkStore.class);

    private final ClusterChunkStore cluster;
    private final Optional<LocalVolumes> local;
    private final PeerVolumes peers;
    private final FileIdLeases leases;
    private final ChangeLog log;
    private final SyncingStore metadata;

    public RecordedChunkStore(
            ClusterChunkStore cluster,
            Optional<LocalVolumes> local,
            PeerVolumes peers,
            FileIdLeases leases,
            ChangeLog log,
            SyncingStore metadata) {
        this.peers = peers;
        this.cluster = cluster;
        this.local = local;
        this.leases = leases;
        this.log = log;
        this.metadata = metadata;
    }

    @Override
    public FileId put(StoredForm chunk, Placement placement) throws IOException {
        // Wait for a pending collection deletion; until it finishes, the master may still assign volumes that are about
        // to be deleted.
        String collection = placement.collection().text();
        if (!log.droppedCollections().awaitDeleted(collection)) {
            throw KelpException.unavailable(
                    "data of deleted bucket " + collection + " is still being removed; try again later");
        }
        Assignment reserved = leases.next(placement, chunk.bytes().length);
        boolean isLocal = local.isPresent() && local.get().isAt(reserved.servers());
        List<FileId> unused = new ArrayList<>();
        unused.add(reserved.id());
        try {
            StoredForm synced = new StoredForm(chunk.bytes(), chunk.gzipped(), true);
            boolean defersSync =
                    isLocal && reserved.servers().size() == 1 && !chunk.synced() && metadata.allowsUnsyncedData();
            boolean isStored =
                    isLocal ? local.get().store(reserved, defersSync ? chunk : synced) : peers.store(reserved, synced);
            if (isStored && defersSync) metadata.addUnsynced(reserved.id());
            FileId stored = isStored
                    ? reserved.id()
                    : putElsewhere(synced, placement, reserved, id -> {
                        record(id);
                        unused.add(id);
                    });
            unused.remove(stored);
            return stored;
        } finally {
            if (!unused.isEmpty()) {
                // The writes failed, but some servers may have stored the data anyway.
                leases.release(placement);
                discard(unused);
            }
        }
    }

    /**
     * Retries a failed write through the client library. The reserved id is tried once more, unless its server is
     * unresponsive, in which case a new id is assigned.
     */
    private FileId putElsewhere(StoredForm chunk, Placement placement, Assignment reserved, AssignedIds ids)
            throws IOException {
        return peers.isUnresponsive(reserved.servers().getFirst())
                ? cluster.put(chunk, placement, ids)
                : cluster.put(chunk, reserved, ids);
    }

    private void record(FileId id) throws KelpException {
        try {
            log.beginUploads(List.of(id));
        } catch (IOException e) {
            throw new KelpException("failed to record the upload: " + e.getMessage(), e);
        }
    }

    @Override
    public InputStream open(FileId id, long offset, long length) throws IOException {
        Optional<InputStream> fromLocal = local.isPresent() ? local.get().open(id, offset, length) : Optional.empty();
        if (fromLocal.isPresent()) return fromLocal.get();
        Optional<InputStream> fromPeer = peers.open(id, offset, length);
        return fromPeer.isPresent() ? fromPeer.get() : cluster.open(id, offset, length);
    }

    /** Queues the chunks for deletion, which is retried until it succeeds. */
    @Override
    public void discard(Collection<FileId> ids) {
        if (ids.isEmpty()) return;
        StoreTransaction change = log.begin();
        change.deleteData(ids.stream()
                .map(id -> FileChunk.newBuilder().setFileId(id.toString()).build())
                .toList());
        try {
            log.commit(change);
        } catch (IOException e) {
            LOG.warn("{} unused chunks will be deleted after the next restart: {}", ids.size(), e.getMessage());
        }
    }
}
