package dev.kelpfs.chunks;

import dev.kelpfs.client.Placement;

/**
 * Parameters for storing a stream as chunks. Immutable; each {@code with} method gives a changed copy.
 *
 * @param placement constraints for the volumes
 * @param offset offset of the stream in the file
 * @param modifiedTsNs time of the write in nanoseconds since 1970; greater than that of any chunk which the stream overwrites
 * @param expectedBytes length of the stream, -1 if unknown; only a hint for buffers
 * @param inlineBelowBytes a shorter stream is not stored, but returned for its entry; 0 for none
 * @param format size and form of the chunks
 */
public record WritePlan(
        Placement placement, long offset, long modifiedTsNs, long expectedBytes, int inlineBelowBytes, Format format) {
    /**
     * Size and form of the chunks.
     *
     * @param chunkBytes largest chunk
     * @param mime media type of the file, which decides about compression; empty if unknown
     * @param encrypted whether chunks are encrypted; each has its own key, which is stored in the entry
     * @param synced whether all replicas sync the data before it is acknowledged
     */
    public record Format(int chunkBytes, String mime, boolean encrypted, boolean synced) {
        /** Chunks of 4 MiB. */
        public static final Format DEFAULT = new Format(4 << 20, "", false, false);

        public Format {
            if (chunkBytes < 1) throw new IllegalArgumentException("chunk size must be at least 1 byte, got " + chunkBytes);
        }
    }

    public WritePlan {
        if (offset < 0) throw new IllegalArgumentException("offset must not be negative, got " + offset);
    }

    /** A whole file of unknown length, in chunks of 4 MiB. */
    public static WritePlan of(Placement placement, long modifiedTsNs) {
        return new WritePlan(placement, 0, modifiedTsNs, -1, 0, Format.DEFAULT);
    }

    public WritePlan at(long newOffset) {
        return new WritePlan(placement, newOffset, modifiedTsNs, expectedBytes, inlineBelowBytes, format);
    }

    public WritePlan expecting(long bytes) {
        return new WritePlan(placement, offset, modifiedTsNs, bytes, inlineBelowBytes, format);
    }

    public WritePlan withFormat(Format newFormat) {
        return new WritePlan(placement, offset, modifiedTsNs, expectedBytes, inlineBelowBytes, newFormat);
    }

    public WritePlan inliningBelow(int bytes) {
        return new WritePlan(placement, offset, modifiedTsNs, expectedBytes, bytes, format);
    }
}
