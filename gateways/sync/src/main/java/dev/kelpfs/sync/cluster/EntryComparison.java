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
        return hasSameAttributes(entry, other) && places(entry.getChunksList()).equals(places(other.getChunksList()));
    }

    private static List<String> places(List<FileChunk> chunks) {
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
            FileChunk there = other.getChunks(i);
            if (chunk.getOffset() != there.getOffset() || !isCopy(chunk, there)) return false;
        }
        return true;
    }

    /** Returns whether either chunk records the other as its original. */
    static boolean isCopy(FileChunk chunk, FileChunk there) {
        return chunk.getSize() == there.getSize() && (sourceId(there).equals(id(chunk)) || sourceId(chunk).equals(id(there)));
    }

    private static boolean hasSameAttributes(Entry entry, Entry other) {
        return entry.getIsDirectory() == other.getIsDirectory()
                && entry.getContent().equals(other.getContent())
                && entry.getExtendedMap().equals(other.getExtendedMap())
                && entry.getRemoteEntry().equals(other.getRemoteEntry())
                && common(entry.getAttributes()).equals(common(other.getAttributes()));
    }

    /** Returns the attributes without those that each filer sets independently. */
    private static FuseAttributes common(FuseAttributes attributes) {
        return attributes.toBuilder()
                .clearInode().clearCrtime().clearCrtimeNs().clearCtime().clearCtimeNs().clearAtime().clearAtimeNs().build();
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
        return chunk.hasSourceFid() ? id(FileChunk.newBuilder().setFid(chunk.getSourceFid()).build()) : "";
    }
}
