package dev.kelpfs.filer.rpc;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.EntryModification;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the state of an entry after a modification. Stateless. Source: docs/protocol/filer.md, Conditional changes.
 */
final class ModifiedEntry {
    private ModifiedEntry() {}

    /** Returns whether the request changes the file's data rather than only its attributes. */
    static boolean changesData(EntryModification request) {
        return request.hasCutTo()
                || request.getChunksCount() > 0
                || request.getPiecesCount() > 0
                || request.getLeastSize() > 0;
    }

    /**
     * Applies a modification.
     *
     * @param current must have no inline content if the request changes data
     * @param added all new chunks, including those stored for the pieces
     * @throws NamespaceException if the request does not apply to the entry
     */
    static Entry of(Entry current, EntryModification request, List<FileChunk> added) throws NamespaceException {
        long inode = current.getAttributes().getInode();
        if (request.getInode() != 0 && inode != 0 && request.getInode() != inode) {
            throw new NamespaceException(Reason.NOT_FOUND, request.getPath() + " now refers to a different file");
        }
        Entry.Builder entry = current.toBuilder();
        if (changesData(request) || !added.isEmpty()) {
            if (EntryMode.isDirectory(current))
                throw new NamespaceException(Reason.IS_DIRECTORY, request.getPath() + " is a directory");
            writeData(entry, request, added);
        }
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
        return entry.putAllExtended(request.getExtendedMap()).build();
    }

    private static void writeData(Entry.Builder entry, EntryModification request, List<FileChunk> added)
            throws NamespaceException {
        long size = EntryContent.size(entry.build());
        List<FileChunk> chunks = new ArrayList<>(entry.getChunksList());
        if (request.hasCutTo() && request.getCutTo() < size) {
            size = request.getCutTo();
            chunks = truncate(chunks, size, request.getPath());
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
        ContentAttributes.remove(entry)
                .clearChunks()
                .addAllChunks(chunks)
                .setAttributes(
                        entry.getAttributes().toBuilder().setFileSize(size).clearMd5());
    }

    private static List<FileChunk> truncate(List<FileChunk> chunks, long size, String path) throws NamespaceException {
        List<FileChunk> kept = new ArrayList<>(chunks.size());
        for (FileChunk chunk : chunks) {
            if (chunk.getOffset() >= size) continue;
            boolean isTruncated = chunk.getOffset() + chunk.getSize() > size;
            if (isTruncated && chunk.getIsChunkManifest()) {
                throw new NamespaceException(
                        Reason.INVALID,
                        path + " has more than 10,000 chunks; it can be truncated to 0 or " + chunk.getOffset()
                                + " bytes, but not to " + size);
            }
            kept.add(
                    isTruncated
                            ? chunk.toBuilder()
                                    .setSize(size - chunk.getOffset())
                                    .build()
                            : chunk);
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
