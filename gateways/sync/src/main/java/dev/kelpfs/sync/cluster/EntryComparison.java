package dev.kelpfs.sync.cluster;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.util.List;

/** Compares the content and attributes of entries, ignoring their names. Stateless. */
final class EntryComparison {
    private EntryComparison() {}

    /** Returns whether two entries in the same cluster are equal. */
    static boolean isSame(Entry entry, Entry other) {
        return hasSameAttributes(entry, other)
                && chunkPositions(entry.getChunksList()).equals(chunkPositions(other.getChunksList()));
    }

    private static List<String> chunkPositions(List<FileChunk> chunks) {
        return chunks.stream().map(chunk -> id(chunk) + "@" + chunk.getOffset()).toList();
    }

    /**
     * Returns whether one entry was copied from the other across clusters, in either direction, and neither has changed
     * since.
     */
    static boolean isCopy(Entry entry, Entry other) {
        if (entry.getChunksCount() != other.getChunksCount() || !hasSameAttributes(entry, other)) return false;
        for (int i = 0; i < entry.getChunksCount(); i++) {
            FileChunk chunk = entry.getChunks(i);
            FileChunk otherChunk = other.getChunks(i);
            if (chunk.getOffset() != otherChunk.getOffset() || !isCopy(chunk, otherChunk)) return false;
        }
        return true;
    }

    /** Returns whether either chunk records the other as its original. */
    static boolean isCopy(FileChunk chunk, FileChunk otherChunk) {
        return chunk.getSize() == otherChunk.getSize()
                && (sourceId(otherChunk).equals(id(chunk)) || sourceId(chunk).equals(id(otherChunk)));
    }

    private static boolean hasSameAttributes(Entry entry, Entry other) {
        return entry.getIsDirectory() == other.getIsDirectory()
                && entry.getContent().equals(other.getContent())
                && entry.getExtendedMap().equals(other.getExtendedMap())
                && entry.getRemoteEntry().equals(other.getRemoteEntry())
                && replicatedAttributes(entry.getAttributes()).equals(replicatedAttributes(other.getAttributes()));
    }

    /** Returns the attributes without those that each filer sets independently. */
    private static FuseAttributes replicatedAttributes(FuseAttributes attributes) {
        return attributes.toBuilder()
                .clearInode()
                .clearCrtime()
                .clearCrtimeNs()
                .clearCtime()
                .clearCtimeNs()
                .clearAtime()
                .clearAtimeNs()
                .build();
    }

    static String id(FileChunk chunk) {
        return ChunkIds.of(chunk).map(FileId::toString).orElse("-");
    }

    /**
     * Returns the ID of the chunk in another cluster that this one was copied from, or an empty string if it is not a
     * copy.
     */
    static String sourceId(FileChunk chunk) {
        if (!chunk.getSourceFileId().isEmpty()) return chunk.getSourceFileId();
        return chunk.hasSourceFid()
                ? id(FileChunk.newBuilder().setFid(chunk.getSourceFid()).build())
                : "";
    }
}
