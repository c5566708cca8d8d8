package dev.kelpfs.chunks;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FileChunkManifest;
import dev.kelpfs.wire.filer.SSEType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Creates and reads chunk manifests. A manifest is a chunk that contains a list of chunks, which keeps the entries of
 * very large files small. It spans the byte range from its first chunk to its last. Thread-safe.
 *
 * <p>Source: docs/protocol/chunks.md, Chunk lists.
 */
public final class ChunkManifests {
    /** Number of chunks per manifest. Entries with fewer chunks have no manifests. */
    public static final int CHUNKS_PER_MANIFEST = 10_000;

    private static final int MAX_BYTES = 64 << 20;
    private static final int MAX_DEPTH = 8;

    /**
     * Maximum number of cached manifests. A manifest of 10,000 chunks takes about 3 MB, and a sequential reader with
     * prefetching needs two manifests at a time.
     */
    private static final int MAX_CACHED_MANIFESTS = 2;

    private final ChunkContents contents;
    /** The manifests most recently loaded by {@link #resolve}; manifests are immutable. */
    @GuardedBy("itself")
    private final Map<FileId, List<FileChunk>> recent = new LinkedHashMap<>();

    public ChunkManifests(ChunkStore store) {
        this.contents = new ChunkContents(store);
    }

    /**
     * Replaces each full group of {@value #CHUNKS_PER_MANIFEST} chunks with a manifest. The result lists the manifests
     * first, then the remaining chunks. Gateway-encrypted chunks are left unchanged.
     *
     * @throws IOException if a manifest could not be stored; any already stored are deleted
     */
    public static List<FileChunk> groupIntoManifests(
            List<FileChunk> chunks, ChunkWriter writer, Placement placement, WritePlan.Format format)
            throws IOException {
        List<FileChunk> folded = new ArrayList<>();
        List<FileChunk> plain = new ArrayList<>();
        for (FileChunk chunk : chunks) (chunk.getIsChunkManifest() ? folded : plain).add(chunk);
        boolean gatewayEncrypted = plain.stream().anyMatch(chunk -> chunk.getSseType() != SSEType.NONE);
        if (plain.size() < CHUNKS_PER_MANIFEST || gatewayEncrypted) return chunks;
        int known = folded.size();
        int from = 0;
        try {
            for (; from + CHUNKS_PER_MANIFEST <= plain.size(); from += CHUNKS_PER_MANIFEST) {
                folded.add(store(
                        plain.subList(from, from + CHUNKS_PER_MANIFEST),
                        writer,
                        WritePlan.of(placement, 0).withFormat(format)));
            }
        } catch (IOException e) {
            writer.discard(folded.subList(known, folded.size()));
            throw e;
        }
        folded.addAll(plain.subList(from, plain.size()));
        return folded;
    }

    /**
     * Expands the manifests that overlap a byte range of the file into the chunks they list.
     *
     * @param from start of the range, inclusive
     * @param to end of the range, exclusive
     */
    public List<FileChunk> resolve(List<FileChunk> chunks, long from, long to) throws IOException {
        if (chunks.stream().noneMatch(FileChunk::getIsChunkManifest)) return chunks;
        List<FileChunk> resolved = new ArrayList<>();
        resolve(chunks, from, to, resolved, 0);
        return resolved;
    }

    /**
     * Visits every chunk of a file, including manifests and all chunks they list. Holds at most one manifest per level
     * in memory.
     *
     * @throws IOException if a manifest cannot be read, in which case its chunks were not visited
     */
    public void visit(List<FileChunk> chunks, Consumer<FileChunk> visitor) throws IOException {
        visit(chunks, visitor, 0);
    }

    /** Returns the chunks listed in one manifest, which may themselves be manifests. */
    public List<FileChunk> load(FileChunk manifest) throws IOException {
        try {
            return FileChunkManifest.parseFrom(contents.readAll(manifest, MAX_BYTES))
                    .getChunksList();
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("chunk " + manifest.getFileId() + " is not a valid manifest: " + e.getMessage(), e);
        }
    }

    private void resolve(List<FileChunk> chunks, long from, long to, List<FileChunk> resolved, int depth)
            throws IOException {
        for (FileChunk chunk : chunks) {
            if (!chunk.getIsChunkManifest()) resolved.add(chunk);
            else if (chunk.getOffset() < to && VisibleChunks.endOf(chunk) > from) {
                resolve(withSseTypeOf(chunk, loadCached(checkDepth(chunk, depth))), from, to, resolved, depth + 1);
            }
        }
    }

    /** Passes on the type that {@link EntryContent#withSseTypes} gave a manifest, unless its chunks have their own. */
    private static List<FileChunk> withSseTypeOf(FileChunk manifest, List<FileChunk> listed) {
        if (manifest.getSseTypeValue() == 0 || listed.stream().anyMatch(chunk -> chunk.getSseTypeValue() != 0))
            return listed;
        return listed.stream()
                .map(chunk -> chunk.toBuilder()
                        .setSseTypeValue(manifest.getSseTypeValue())
                        .build())
                .toList();
    }

    /**
     * Loads a manifest through the cache. A large file is often read in many ranges that all need the same manifest.
     */
    private List<FileChunk> loadCached(FileChunk manifest) throws IOException {
        Optional<FileId> id = ChunkIds.of(manifest);
        if (id.isEmpty()) return load(manifest);
        synchronized (recent) {
            List<FileChunk> known = recent.get(id.get());
            if (known != null) return known;
        }
        List<FileChunk> chunks = load(manifest);
        synchronized (recent) {
            recent.put(id.get(), chunks);
            if (recent.size() > MAX_CACHED_MANIFESTS)
                recent.remove(recent.keySet().iterator().next());
        }
        return chunks;
    }

    private void visit(List<FileChunk> chunks, Consumer<FileChunk> visitor, int depth) throws IOException {
        for (FileChunk chunk : chunks) {
            if (chunk.getIsChunkManifest()) visit(load(checkDepth(chunk, depth)), visitor, depth + 1);
            visitor.accept(chunk);
        }
    }

    private static FileChunk checkDepth(FileChunk manifest, int depth) throws IOException {
        if (depth == MAX_DEPTH)
            throw new IOException(
                    "manifest chunk " + manifest.getFileId() + " is nested more than " + MAX_DEPTH + " levels deep");
        return manifest;
    }

    /**
     * Stores a list of chunks as one manifest. If any chunk is encrypted, the manifest is encrypted too, because it
     * contains the keys.
     */
    public static FileChunk store(List<FileChunk> chunks, ChunkWriter writer, WritePlan plan) throws IOException {
        FileChunkManifest.Builder manifest = FileChunkManifest.newBuilder();
        long start = Long.MAX_VALUE;
        for (FileChunk chunk : chunks) {
            start = Math.min(start, chunk.getOffset());
            manifest.addChunks(withStructuredId(chunk));
        }
        long end = EntryContent.extent(chunks);
        WritePlan.Format format = plan.format();
        boolean isEncrypted = format.encrypted()
                || chunks.stream().anyMatch(chunk -> !chunk.getCipherKey().isEmpty());
        WritePlan manifestPlan =
                plan.withFormat(new WritePlan.Format(format.chunkBytes(), format.mime(), isEncrypted, format.synced()));
        return writer.store(manifest.build().toByteArray(), () -> {}, () -> new byte[0], 0, manifestPlan).toBuilder()
                .setIsChunkManifest(true)
                .setOffset(start)
                .setSize(end - start)
                .build();
    }

    private static FileChunk withStructuredId(FileChunk chunk) {
        return ChunkIds.of(chunk)
                .map(id -> chunk.toBuilder()
                        .clearFileId()
                        .setFid(ChunkIds.toWire(id))
                        .build())
                .orElse(chunk);
    }
}
