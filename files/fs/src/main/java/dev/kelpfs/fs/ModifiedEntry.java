package dev.kelpfs.fs;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Md5;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.EntryModificationOrBuilder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the state of an entry after a modification. Stateless. Source: docs/protocol/filer.md, Conditional changes.
 */
public final class ModifiedEntry {
    /** Extended attribute that holds the id of an open file's exclusive writer. */
    public static final String WRITER_KEY = "Kelp-Writer";

    private ModifiedEntry() {}

    /** Returns whether the request changes the file's data rather than only its attributes. */
    public static boolean changesData(EntryModificationOrBuilder request) {
        return request.hasCutTo()
                || request.getChunksCount() > 0
                || request.getPiecesCount() > 0
                || request.getLeastSize() > 0;
    }

    /** Returns a digest that changes with an entry's data, but not with its attributes. */
    public static ByteString contentDigest(Entry entry) {
        MessageDigest digest = Md5.start();
        digest.update(entry.getContent().asReadOnlyByteBuffer());
        for (FileChunk chunk : ChunkIds.withText(entry).getChunksList())
            digest.update((chunk.getFileId() + " " + chunk.getOffset() + " " + chunk.getSize() + "\n")
                    .getBytes(StandardCharsets.US_ASCII));
        return ByteString.copyFrom(digest.digest());
    }

    /** Returns whether the request keeps nothing of the old content. */
    public static boolean dropsContent(EntryModificationOrBuilder request) {
        return request.hasCutTo() && request.getCutTo() == 0;
    }

    /**
     * Applies a modification.
     *
     * @param current if the request keeps any data, that must be in chunks, and no manifest may span the truncation
     * @param added all new chunks, including those stored for the pieces
     */
    public static Entry of(Entry current, EntryModificationOrBuilder request, List<FileChunk> added) {
        Entry.Builder entry = current.toBuilder();
        if (changesData(request) || !added.isEmpty()) writeData(entry, request, added);
        if (request.getComplete() && !request.getWriter().isEmpty()) entry.removeExtended(WRITER_KEY);
        setAttributes(entry, request);
        return entry.build();
    }

    static void setAttributes(Entry.Builder entry, EntryModificationOrBuilder request) {
        FuseAttributes.Builder attributes = entry.getAttributesBuilder();
        if (request.hasFileMode()) attributes.setFileMode(request.getFileMode());
        if (request.hasUid()) attributes.setUid(request.getUid());
        if (request.hasGid()) attributes.setGid(request.getGid());
        if (request.hasModifiedNs()) {
            attributes.setMtime(seconds(request.getModifiedNs())).setMtimeNs(nanos(request.getModifiedNs()));
        }
        if (request.hasAccessedNs()) {
            attributes.setAtime(seconds(request.getAccessedNs())).setAtimeNs(nanos(request.getAccessedNs()));
        }
        if (request.hasChangedNs()) {
            attributes.setCtime(seconds(request.getChangedNs())).setCtimeNs(nanos(request.getChangedNs()));
        }
        request.getRemovedExtendedList().forEach(entry::removeExtended);
        entry.putAllExtended(request.getExtendedMap());
    }

    private static void writeData(Entry.Builder entry, EntryModificationOrBuilder request, List<FileChunk> added) {
        if (dropsContent(request)) ContentAttributes.forNewContent(entry);
        long size = EntryContent.size(entry.build());
        List<FileChunk> chunks = new ArrayList<>(entry.getChunksList());
        if (request.hasCutTo() && request.getCutTo() < size) {
            size = request.getCutTo();
            chunks = truncate(chunks, size);
        }
        long shift = request.hasAppendedAt() ? size - request.getAppendedAt() : 0;
        // Client clocks may be skewed, so force increasing timestamps: the chunk that arrives last wins.
        long latest =
                chunks.stream().mapToLong(FileChunk::getModifiedTsNs).max().orElse(0);
        for (FileChunk chunk : added) {
            latest = Math.max(latest + 1, chunk.getModifiedTsNs());
            chunks.add(chunk.toBuilder()
                    .setOffset(chunk.getOffset() + shift)
                    .setModifiedTsNs(latest)
                    .build());
        }
        size = Math.max(
                size,
                Math.max(
                        EntryContent.extent(chunks), request.getLeastSize() == 0 ? 0 : request.getLeastSize() + shift));
        // The file no longer matches its object in remote storage.
        ContentAttributes.remove(entry)
                .clearRemoteEntry()
                .clearContent()
                .clearChunks()
                .addAllChunks(chunks)
                .setAttributes(
                        entry.getAttributes().toBuilder().setFileSize(size).clearMd5());
    }

    /** Returns the chunks up to an offset. One that spans it is shortened, and loses its ETag. */
    static List<FileChunk> truncate(List<FileChunk> chunks, long size) {
        List<FileChunk> kept = new ArrayList<>(chunks.size());
        for (FileChunk chunk : chunks) {
            if (chunk.getOffset() + chunk.getSize() <= size) kept.add(chunk);
            else if (chunk.getOffset() < size)
                kept.add(chunk.toBuilder()
                        .setSize(size - chunk.getOffset())
                        .clearETag()
                        .build());
        }
        return kept;
    }

    private static long seconds(long nanos) {
        return Math.floorDiv(nanos, EpochNanos.PER_SECOND);
    }

    private static int nanos(long nanos) {
        return (int) Math.floorMod(nanos, EpochNanos.PER_SECOND);
    }
}
