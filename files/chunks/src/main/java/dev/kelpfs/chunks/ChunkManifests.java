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
 * Creates and reads chunk manifests: chunks that contain a list of chunks, so that the entries of very large files stay
 * small. A manifest covers the bytes from the first to the last of its chunks. Safe for all threads.
 *
 * <p>Source: docs/protocol/chunks.md, Lists of chunks.
 */
public final class ChunkManifests {
    /** Number of chunks in one manifest; entries with fewer chunks have no manifests. */
    public static final int CHUNKS_IN_ONE = 10_000;

    private static final int MAX_BYTES = 64 << 20;
    private static final int DEEPEST = 8;

    /** A list of 10,000 chunks takes some 3 MB. Who reads a file in order, and fetches parts in advance, needs two. */
    private static final int RECENT = 2;

    private final ChunkContents contents;
    /** What {@link #resolve} has loaded last; a manifest never changes. Guarded by itself. */
    @GuardedBy("itself")
    private final Map<FileId, List<FileChunk>> recent = new LinkedHashMap<>();

    public ChunkManifests(ChunkStore store) {
        this.contents = new ChunkContents(store);
    }

    /**
     * Replaces each full group of {@value #CHUNKS_IN_ONE} chunks by a manifest. The result has the manifests first,
     * then the remaining chunks. Chunks that a gateway encrypted are not changed.
     *
     * @throws IOException if a manifest could not be stored; those already stored are deleted
     */
    public static List<FileChunk> groupIntoManifests(
            List<FileChunk> chunks, ChunkWriter writer, Placement placement, WritePlan.Format format) throws IOException {
        List<FileChunk> folded = new ArrayList<>();
        List<FileChunk> plain = new ArrayList<>();
        for (FileChunk chunk : chunks) (chunk.getIsChunkManifest() ? folded : plain).add(chunk);
        boolean gatewayEncrypted = plain.stream().anyMatch(chunk -> chunk.getSseType() != SSEType.NONE);
        if (plain.size() < CHUNKS_IN_ONE || gatewayEncrypted) return chunks;
        int known = folded.size();
        int from = 0;
        try {
            for (; from + CHUNKS_IN_ONE <= plain.size(); from += CHUNKS_IN_ONE) {
                folded.add(store(plain.subList(from, from + CHUNKS_IN_ONE), writer, WritePlan.of(placement, 0).withFormat(format)));
            }
        } catch (IOException notStored) {
            writer.discard(folded.subList(known, folded.size()));
            throw notStored;
        }
        folded.addAll(plain.subList(from, plain.size()));
        return folded;
    }

    /**
     * Replaces the manifests that overlap a byte range of the file by the chunks that they list.
     *
     * @param from first byte of the range
     * @param to one after its last byte
     */
    public List<FileChunk> resolve(List<FileChunk> chunks, long from, long to) throws IOException {
        if (chunks.stream().noneMatch(FileChunk::getIsChunkManifest)) return chunks;
        List<FileChunk> resolved = new ArrayList<>();
        resolve(chunks, from, to, resolved, 0);
        return resolved;
    }

    /**
     * Calls the visitor with every chunk of a file: manifests, and all chunks that they list. At most one manifest of
     * each level is in memory.
     *
     * @throws IOException if a manifest cannot be read; its chunks were not visited then
     */
    public void visit(List<FileChunk> chunks, Consumer<FileChunk> visitor) throws IOException {
        visit(chunks, visitor, 0);
    }

    /** The chunks that one manifest lists, which may be manifests in turn. */
    public List<FileChunk> load(FileChunk manifest) throws IOException {
        try {
            return FileChunkManifest.parseFrom(contents.readAll(manifest, MAX_BYTES)).getChunksList();
        } catch (InvalidProtocolBufferException damaged) {
            throw new IOException("chunk " + manifest.getFileId() + " is not a valid manifest: " + damaged.getMessage(), damaged);
        }
    }

    private void resolve(List<FileChunk> chunks, long from, long to, List<FileChunk> resolved, int depth) throws IOException {
        for (FileChunk chunk : chunks) {
            if (!chunk.getIsChunkManifest()) resolved.add(chunk);
            else if (chunk.getOffset() < to && VisibleChunks.endOf(chunk) > from) {
                resolve(loadOnce(checked(chunk, depth)), from, to, resolved, depth + 1);
            }
        }
    }

    /** A large file is often read in many parts, each of which needs the same manifest. */
    private List<FileChunk> loadOnce(FileChunk manifest) throws IOException {
        Optional<FileId> id = ChunkIds.of(manifest);
        if (id.isEmpty()) return load(manifest);
        synchronized (recent) {
            List<FileChunk> known = recent.get(id.get());
            if (known != null) return known;
        }
        List<FileChunk> chunks = load(manifest);
        synchronized (recent) {
            recent.put(id.get(), chunks);
            if (recent.size() > RECENT) recent.remove(recent.keySet().iterator().next());
        }
        return chunks;
    }

    private void visit(List<FileChunk> chunks, Consumer<FileChunk> visitor, int depth) throws IOException {
        for (FileChunk chunk : chunks) {
            if (chunk.getIsChunkManifest()) visit(load(checked(chunk, depth)), visitor, depth + 1);
            visitor.accept(chunk);
        }
    }

    private static FileChunk checked(FileChunk manifest, int depth) throws IOException {
        if (depth == DEEPEST) throw new IOException("manifest chunk " + manifest.getFileId() + " is nested more than " + DEEPEST + " levels deep");
        return manifest;
    }

    /**
     * Stores a list of chunks as one manifest. If one of the chunks is encrypted, the manifest is encrypted, too, because it has their
     * keys.
     */
    public static FileChunk store(List<FileChunk> chunks, ChunkWriter writer, WritePlan plan) throws IOException {
        FileChunkManifest.Builder manifest = FileChunkManifest.newBuilder();
        long start = Long.MAX_VALUE;
        for (FileChunk chunk : chunks) {
            start = Math.min(start, chunk.getOffset());
            manifest.addChunks(withIdInParts(chunk));
        }
        long end = EntryContent.extent(chunks);
        WritePlan.Format format = plan.format();
        boolean isEncrypted = format.encrypted() || chunks.stream().anyMatch(chunk -> !chunk.getCipherKey().isEmpty());
        WritePlan safe = plan.withFormat(new WritePlan.Format(format.chunkBytes(), format.mime(), isEncrypted, format.synced()));
        return writer.store(manifest.build().toByteArray(), Optional.of(new byte[0]), 0, safe).toBuilder()
                .setIsChunkManifest(true).setOffset(start).setSize(end - start).build();
    }

    private static FileChunk withIdInParts(FileChunk chunk) {
        return ChunkIds.of(chunk)
                .map(id -> chunk.toBuilder().clearFileId().setFid(ChunkIds.toWire(id)).build())
                .orElse(chunk);
    }
}
