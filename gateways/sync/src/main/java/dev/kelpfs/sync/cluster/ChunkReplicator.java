package dev.kelpfs.sync.cluster;

import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.chunks.ChunkStore.StoredForm;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.zip.GZIPOutputStream;

/**
 * Copies file data from one cluster to another, chunk by chunk. Encrypted chunks are copied as is. Each copy records
 * the ID of its original, so only a file's changed chunks are transferred. Thread-safe.
 */
final class ChunkReplicator implements AutoCloseable {
    private static final int MEMORY_KIB = 64 << 10;
    /** Allowance for compression and encryption overhead. */
    private static final int SLACK_BYTES = 1 << 10;

    private static final long MAX_BYTES = 1 << 30;

    private final FilerClient source;
    private final FilerClient target;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore memory = new Semaphore(MEMORY_KIB, true);
    private final Semaphore slots;
    private final ByteRate rate;
    private final Placement placement;

    /**
     * Creates a replicator.
     *
     * @param parallel the number of chunks to copy concurrently
     */
    ChunkReplicator(FilerClient source, FilerClient target, int parallel, ByteRate rate, Placement placement) {
        this.placement = placement;
        this.source = source;
        this.target = target;
        this.slots = new Semaphore(parallel);
        this.rate = rate;
    }

    /**
     * A file's chunks at the target. Those in {@code newChunks} were just uploaded and are not yet referenced by an
     * entry.
     */
    record CopyResult(List<FileChunk> chunks, List<FileChunk> newChunks) {}

    /**
     * Copies the chunks that the target lacks.
     *
     * @param path the file's path at the target
     * @param chunks the file's chunks at the source
     * @param present the file's chunks at the target
     * @throws IOException if a chunk cannot be fully read or stored; any copies already made are deleted
     */
    CopyResult copy(String path, List<FileChunk> chunks, List<FileChunk> present) throws IOException {
        if (chunks.isEmpty()) return new CopyResult(List.of(), List.of());
        ChunkStore from = source.data().chunks(path);
        ChunkStore to = target.data().chunks(path);
        List<FileChunk> sourceChunks = new ChunkManifests(from).resolve(chunks, 0, Long.MAX_VALUE);
        List<FileChunk> targetChunks =
                present.isEmpty() ? present : new ChunkManifests(to).resolve(present, 0, Long.MAX_VALUE);
        Map<String, FileChunk> byId = new HashMap<>();
        Map<String, FileChunk> bySourceId = new HashMap<>();
        for (FileChunk chunk : targetChunks) {
            byId.put(EntryComparison.id(chunk), chunk);
            bySourceId.put(EntryComparison.sourceId(chunk), chunk);
        }
        FileChunk[] result = new FileChunk[sourceChunks.size()];
        Map<Integer, Future<FileChunk>> copies = new LinkedHashMap<>();
        for (int i = 0; i < result.length; i++) {
            FileChunk chunk = sourceChunks.get(i);
            // Replication can run in both directions, so either side's chunk may be the original.
            FileChunk known =
                    bySourceId.getOrDefault(EntryComparison.id(chunk), byId.get(EntryComparison.sourceId(chunk)));
            if (known != null && known.getSize() == chunk.getSize()) {
                result[i] = known.toBuilder()
                        .setOffset(chunk.getOffset())
                        .setModifiedTsNs(chunk.getModifiedTsNs())
                        .build();
            } else {
                copies.put(i, threads.submit(() -> copy(chunk, from, to)));
            }
        }
        List<FileChunk> newChunks = await(copies, result, to);
        return new CopyResult(List.of(result), newChunks);
    }

    private static List<FileChunk> await(Map<Integer, Future<FileChunk>> copies, FileChunk[] result, ChunkStore to)
            throws IOException {
        List<FileChunk> done = new ArrayList<>();
        IOException failure = null;
        for (Map.Entry<Integer, Future<FileChunk>> copy : copies.entrySet()) {
            try {
                result[copy.getKey()] = copy.getValue().get();
                done.add(result[copy.getKey()]);
            } catch (ExecutionException e) {
                failure = e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
            } catch (InterruptedException e) {
                copies.values().forEach(each -> each.cancel(true));
                throw Interrupts.asIoException("interrupted while copying chunks");
            }
        }
        if (failure == null) return done;
        discard(done, to);
        throw failure;
    }

    /** Deletes copied chunks that were never attached to an entry. */
    void discard(String path, List<FileChunk> copies) throws IOException {
        if (!copies.isEmpty()) discard(copies, target.data().chunks(path));
    }

    private static void discard(List<FileChunk> copies, ChunkStore to) {
        to.discard(copies.stream().flatMap(copy -> ChunkIds.of(copy).stream()).toList());
    }

    private FileChunk copy(FileChunk chunk, ChunkStore from, ChunkStore to) throws IOException, InterruptedException {
        FileId id =
                ChunkIds.of(chunk).orElseThrow(() -> new IOException("invalid chunk ID \"" + chunk.getFileId() + "\""));
        if (chunk.getSize() < 0 || chunk.getSize() > MAX_BYTES) {
            throw new IOException(
                    "chunk " + id + " has an invalid size of " + Long.toUnsignedString(chunk.getSize()) + " bytes");
        }
        int kib = (int) Math.min(MEMORY_KIB, ((2 * chunk.getSize()) >> 10) + 1);
        slots.acquire();
        memory.acquire(kib);
        try {
            rate.acquire(chunk.getSize());
            return copyNow(id, chunk, from, to);
        } finally {
            memory.release(kib);
            slots.release();
        }
    }

    private FileChunk copyNow(FileId id, FileChunk chunk, ChunkStore from, ChunkStore to) throws IOException {
        byte[] stored = new byte[0];
        int maxBytes = (int) chunk.getSize() + SLACK_BYTES;
        if (chunk.getSize() > 0) {
            try (InputStream in = from.open(id, ChunkStore.expected(chunk), 0, maxBytes)) {
                stored = in.readNBytes(maxBytes);
            }
        }
        boolean isEncrypted = !chunk.getCipherKey().isEmpty();
        if (!isEncrypted && stored.length != chunk.getSize()) {
            throw new IOException("chunk " + id + " has " + stored.length
                    + " bytes at the source, but its entry records " + chunk.getSize());
        }
        boolean isGzipped = chunk.getIsCompressed() && !isEncrypted;
        FileId copy = to.put(new StoredForm(isGzipped ? gzip(stored) : stored, isGzipped, false), placement);
        return chunk.toBuilder()
                .clearFid()
                .clearSourceFid()
                .setFileId(copy.toString())
                .setSourceFileId(id.toString())
                .build();
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream(content.length / 2 + SLACK_BYTES);
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(content);
        }
        return compressed.toByteArray();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
