package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.chunks.ClusterChunkStore;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.Placement;
import dev.kelpfs.client.UploadSteps;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a filer's chunks. Each id is recorded in the filer's store before data is written under it, so orphaned data
 * is deleted even after a crash. An in-process volume server is called directly for the volumes it hosts. Otherwise the
 * data goes to the volume's first server. A write that fails or is overdue moves to another volume.
 *
 * <p>A chunk is synced on every replica before its id is returned. The exception is a chunk in relaxed mode whose only
 * replica is in this process, because its loss can be detected at startup ({@link UndoLog}).
 */
public final class RecordedChunkStore implements ChunkStore {
    private static final Logger LOG = LoggerFactory.getLogger(RecordedChunkStore.class);

    private static final Executor WRITE_THREADS =
            write -> Thread.ofVirtual().name("kelp-chunk-write").start(write);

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
        Upload upload = new Upload(chunk, reserved);
        FileId id = peers.client().put(reserved, chunk.bytes().length, upload, WRITE_THREADS);
        if (!upload.isRepeated) chunk.whenUnused().run();
        return id;
    }

    /** The steps of storing one chunk. */
    private final class Upload implements UploadSteps<FileId> {
        private final StoredForm chunk;

        /** The first id, which is already recorded. */
        private final Assignment reserved;

        /** Whether a second write may have started, in which case an abandoned one may still be reading the chunk. */
        private volatile boolean isRepeated;

        Upload(StoredForm chunk, Assignment reserved) {
            this.chunk = chunk;
            this.reserved = reserved;
        }

        @Override
        public Assignment assign() throws IOException {
            isRepeated = true;
            // The other leased ids are on the volume that failed or is overdue.
            leases.release(reserved.placement(), reserved.id().volume());
            return peers.client().assign(reserved.placement(), 1);
        }

        @Override
        public FileId store(Assignment id, Duration timeout) throws KelpException {
            if (!id.equals(reserved)) record(id.id());
            try {
                boolean isLocal = local.isPresent() && local.get().isAt(id.servers());
                boolean defersSync =
                        isLocal && id.servers().size() == 1 && !chunk.synced() && metadata.allowsUnsyncedData();
                StoredForm form = defersSync ? chunk : new StoredForm(chunk.bytes(), chunk.gzipped(), true);
                if (isLocal) local.get().store(id, form);
                else peers.store(id, form, timeout);
                if (defersSync) addUnsynced(id.id());
                return id.id();
            } catch (KelpException e) {
                // The client discards all other failed writes. This one stored nothing, but its id is recorded.
                if (e.isFinal()) discard(id);
                throw e;
            }
        }

        @Override
        public void discard(Assignment id) {
            RecordedChunkStore.this.discard(List.of(id.id()));
        }
    }

    private void addUnsynced(FileId id) throws KelpException {
        try {
            metadata.addUnsynced(id);
        } catch (IOException e) {
            throw new KelpException("failed to sync chunk " + id + ": " + e.getMessage(), e);
        }
    }

    private void record(FileId id) throws KelpException {
        try {
            log.beginUploads(List.of(id));
        } catch (IOException e) {
            throw new KelpException("failed to record the upload: " + e.getMessage(), e);
        }
    }

    @Override
    public InputStream open(FileId id, ExpectedChunk expected, long offset, long length) throws IOException {
        Optional<String> holder = local.flatMap(volumes -> volumes.shardHolder(id, offset, length));
        Optional<InputStream> fromHolder =
                holder.isPresent() ? peers.open(id, expected, offset, length, holder) : Optional.empty();
        if (fromHolder.isPresent()) return fromHolder.get();
        Optional<InputStream> fromLocal =
                local.isPresent() ? local.get().open(id, expected, offset, length) : Optional.empty();
        if (fromLocal.isPresent()) return fromLocal.get();
        Optional<InputStream> fromPeer = peers.open(id, expected, offset, length);
        return fromPeer.isPresent() ? fromPeer.get() : cluster.open(id, expected, offset, length);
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
