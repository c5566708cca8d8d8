package dev.kelpfs.chunks;

import dev.kelpfs.client.Placement;

/**
 * Parameters for storing a stream as chunks. Immutable; each {@code with} method returns a modified copy.
 *
 * @param placement volume placement constraints
 * @param offset offset of the stream in the file
 * @param modifiedTsNs write time in nanoseconds since the epoch; must be later than that of any chunk the stream
 *     overwrites
 * @param expectedBytes the stream length, or -1 if unknown; only a hint for buffer sizing
 * @param inlineBelowBytes streams shorter than this are returned for inlining in the entry instead of being stored; 0
 *     disables inlining
 * @param format chunk size and encoding
 * @param runningDigests whether each chunk is tagged with the digest of the stream up to the chunk's end instead of its
 *     own, which saves hashing the stream twice
 */
public record WritePlan(
        Placement placement,
        long offset,
        long modifiedTsNs,
        long expectedBytes,
        int inlineBelowBytes,
        Format format,
        boolean runningDigests) {
    /**
     * Chunk size and encoding.
     *
     * @param chunkBytes the maximum chunk size
     * @param mime the file's media type, which determines compression; empty if unknown
     * @param encrypted whether chunks are encrypted, each with its own key stored in the entry
     * @param synced whether all replicas must sync the data before it is acknowledged
     */
    public record Format(int chunkBytes, String mime, boolean encrypted, boolean synced) {
        /** The default format, with 4 MiB chunks. */
        public static final Format DEFAULT = new Format(4 << 20, "", false, false);

        public Format {
            if (chunkBytes < 1)
                throw new IllegalArgumentException("chunk size must be at least 1 byte, got " + chunkBytes);
        }
    }

    public WritePlan {
        if (offset < 0) throw new IllegalArgumentException("offset must not be negative, got " + offset);
    }

    /** Returns a plan for a whole file of unknown length, with 4 MiB chunks. */
    public static WritePlan of(Placement placement, long modifiedTsNs) {
        return new WritePlan(placement, 0, modifiedTsNs, -1, 0, Format.DEFAULT, false);
    }

    public WritePlan at(long newOffset) {
        return new WritePlan(
                placement, newOffset, modifiedTsNs, expectedBytes, inlineBelowBytes, format, runningDigests);
    }

    public WritePlan expecting(long bytes) {
        return new WritePlan(placement, offset, modifiedTsNs, bytes, inlineBelowBytes, format, runningDigests);
    }

    public WritePlan withFormat(Format newFormat) {
        return new WritePlan(
                placement, offset, modifiedTsNs, expectedBytes, inlineBelowBytes, newFormat, runningDigests);
    }

    public WritePlan withRunningDigests(boolean running) {
        return new WritePlan(placement, offset, modifiedTsNs, expectedBytes, inlineBelowBytes, format, running);
    }

    public WritePlan inliningBelow(int bytes) {
        return new WritePlan(placement, offset, modifiedTsNs, expectedBytes, bytes, format, runningDigests);
    }
}
