package dev.kelpfs.volume.file;

import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.InMemoryContent;
import dev.kelpfs.content.gzip.Gzip;
import dev.kelpfs.core.ChunkManifest;
import dev.kelpfs.core.FileId;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.ErasureCodedVolume;
import dev.kelpfs.volume.ec.MissedDeletions;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads and deletes chunked files. Local chunks are read from their volumes and all others from the servers that hold
 * them. Chunks may themselves be manifests. Thread-safe; methods block.
 *
 * <p>Source: docs/protocol/volume-server.md, Chunk manifests.
 */
final class ChunkedFiles {
    private final Store store;
    private final MissedDeletions missedDeletions;
    private final RecordContents contents;
    private final PeerChunks peers;
    private final ManifestMemory memory;

    ChunkedFiles(
            Store store,
            MissedDeletions missedDeletions,
            RecordContents contents,
            PeerChunks peers,
            ManifestMemory memory) {
        this.memory = memory;
        this.store = store;
        this.missedDeletions = missedDeletions;
        this.contents = contents;
        this.peers = peers;
    }

    /**
     * Reads the manifest in a record without closing the record.
     *
     * @return empty if the data is not a manifest, in which case the record is an ordinary file
     * @throws HttpException 503 if manifest memory is exhausted
     */
    Optional<OpenManifest> manifest(NeedleContent record) throws IOException {
        record.verify();
        ManifestMemory.Reservation share = memory.newReservation();
        boolean kept = false;
        try (InputStream json = record.isGzip() ? Gzip.inflating(record.open(0)) : record.open(0)) {
            OpenManifest manifest = new OpenManifest(share.read(json), share);
            kept = true;
            return Optional.of(manifest);
        } catch (ChunkManifest.MalformedException e) {
            return Optional.empty();
        } finally {
            if (!kept) share.close();
        }
    }

    /** Reads the manifest in a local file, or returns empty if the file does not exist or is not a manifest. */
    Optional<OpenManifest> manifestOf(FileId id) throws IOException {
        Optional<Volume> volume = store.volume(id.volume());
        if (volume.isEmpty() || !(volume.get().find(id.key()) instanceof FindResult.Hit(var needle)))
            return Optional.empty();
        if (needle.isEmpty()) {
            needle.close();
            return Optional.empty();
        }
        try (NeedleContent record = contents.open(volume.get(), id, needle, 0, () -> {})) {
            return manifest(record);
        }
    }

    /** Like {@link #manifestOf}, but for a file in an erasure-coded volume. */
    Optional<OpenManifest> manifestIn(ErasureCodedVolume volume, FileId id, FoundNeedle needle) throws IOException {
        try (NeedleContent record = contents.open(volume, id, needle, 0, () -> {})) {
            return manifest(record);
        }
    }

    /** Deletes a local file and its replicas. A missing file is not an error. */
    @FunctionalInterface
    interface LocalDelete {
        /**
         * Deletes one chunk.
         *
         * @throws HttpException if it cannot be deleted
         */
        void delete(FileId chunk, ManifestPath path) throws InterruptedException;
    }

    /**
     * Deletes all of a manifest's chunks. A failure may leave some chunks already deleted; the deletion is safe to
     * retry.
     *
     * @param path the chain of nested manifests, including this one
     * @throws HttpException 500 if a chunk could not be deleted or, before anything is deleted, if a chunk has an
     *     invalid file id
     */
    void deleteAll(ChunkManifest manifest, ManifestPath path, LocalDelete local) throws InterruptedException {
        List<FileId> remoteChunks = new ArrayList<>();
        List<FileId> ids = manifest.chunks().stream().map(ChunkedFiles::id).toList();
        for (FileId id : ids) {
            if (store.volume(id.volume()).isEmpty()) {
                remoteChunks.add(id);
                continue;
            }
            try {
                local.delete(id, path);
            } catch (HttpException e) {
                throw new HttpException(500, "Delete chunks error: " + id + ": " + e.reason());
            }
        }
        Optional<String> failure = peers.deleteAll(remoteChunks, path);
        if (failure.isPresent()) throw new HttpException(500, "Delete chunks error: " + failure.get());
    }

    /** Opens the file that a manifest describes. Takes ownership of the manifest, even if this throws. */
    ManifestFile file(OpenManifest manifest, FileId id, ManifestPath before) {
        boolean kept = false;
        try {
            ManifestFile file = new ManifestFile(manifest, before.with(id), this);
            kept = true;
            return file;
        } finally {
            if (!kept) manifest.close();
        }
    }

    /**
     * Opens one chunk.
     *
     * @throws HttpException 500 if it does not exist or its length does not match the manifest
     */
    ContentSource open(ChunkManifest.Chunk chunk, ManifestPath path) throws IOException, InterruptedException {
        FileId id = id(chunk);
        Optional<Volume> volume = store.volume(id.volume());
        if (volume.isEmpty()) return new PeerChunk(peers, id, chunk.bytes(), path);
        ContentSource content;
        try {
            content = openLocal(volume.get(), id, chunk, path);
        } catch (IOException e) {
            contents.failed(id, e);
            if (volume.get().placement().replicaCount() == 1) throw e;
            return new PeerChunk(peers, id, chunk.bytes(), path);
        }
        if (content.bytes() == chunk.bytes()) return content;
        content.close();
        throw new HttpException(
                500,
                "Read chunk needle error: " + id + " has " + content.bytes() + " bytes, but the manifest specifies "
                        + chunk.bytes());
    }

    /**
     * Returns a chunk's file id.
     *
     * @throws HttpException 500 if it is invalid
     */
    static FileId id(ChunkManifest.Chunk chunk) {
        return chunk.id()
                .orElseThrow(
                        () -> new HttpException(500, "invalid chunk file id in manifest: \"" + chunk.fileId() + "\""));
    }

    private ContentSource openLocal(Volume volume, FileId id, ChunkManifest.Chunk chunk, ManifestPath path)
            throws IOException, InterruptedException {
        if (missedDeletions.has(volume, id.key())) throw missing(id);
        if (!(volume.find(id.key()) instanceof FindResult.Hit(var needle))) {
            // Another replica may have the chunk if the write failed only on this server or happened while this server
            // was down.
            if (volume.placement().replicaCount() > 1) return new PeerChunk(peers, id, chunk.bytes(), path);
            throw missing(id);
        }
        if (needle.isEmpty()) {
            needle.close();
            return new InMemoryContent(new byte[0]);
        }
        NeedleContent record = contents.open(volume, id, needle, 0, () -> {});
        boolean kept = false;
        try {
            if (!record.metadata().hasCookie(id.cookie())) throw missing(id);
            record.verify();
            if (record.metadata().isManifest()) {
                Optional<OpenManifest> inner = manifest(record);
                if (inner.isPresent()) return file(inner.get(), id, path);
            }
            ContentSource content = record.isGzip() ? record.inflated() : record;
            kept = true;
            return content;
        } finally {
            if (!kept) record.close();
        }
    }

    private static HttpException missing(FileId id) {
        return new HttpException(500, "Read chunk needle error: [404] " + id + " is no longer on this server");
    }

    /** An in-memory manifest. Closing it releases its manifest memory reservation. */
    record OpenManifest(ChunkManifest content, ManifestMemory.Reservation memory) implements AutoCloseable {
        @Override
        public void close() {
            memory.close();
        }
    }
}
