package dev.kelpfs.mount.data;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;

/**
 * Computes a fingerprint that changes with a file's content. The kernel keeps its page cache only while the fingerprint
 * is unchanged. Stateless.
 */
public final class ContentStamp {
    private ContentStamp() {}

    /** Returns the fingerprint of an entry, which is never 0. */
    public static long of(Entry entry) {
        long stamp =
                entry.getAttributes().getInode() * 31 + entry.getAttributes().getFileSize();
        for (FileChunk chunk : entry.getChunksList()) {
            stamp = stamp * 0x9E3779B97F4A7C15L
                    + chunk.getFileId().hashCode()
                    + chunk.getOffset() * 31
                    + chunk.getSize();
        }
        if (!entry.getContent().isEmpty())
            stamp = stamp * 31 + entry.getContent().hashCode();
        return stamp == 0 ? 1 : stamp;
    }
}
