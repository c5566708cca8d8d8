package dev.kelpfs.s3.limit;

import dev.kelpfs.entry.EntryPath;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The byte count of one bucket. During the initial scan, changes to names that the scan has not reached are ignored,
 * because it will see them. Access is guarded by the {@link BucketUsage} lock.
 */
final class CountedBucket {
    /** Sorts after all paths, because this byte never occurs in UTF-8. */
    static final byte[] END = {(byte) 0xff};

    /** Bytes in the files counted so far. */
    long stored;
    /** Bytes being written that have no entry yet. */
    long reserved;
    /** The scan position in {@link #key} order; everything up to it is counted. */
    private byte[] position = {};
    /** The end of the range currently being listed. */
    private byte[] listed = {};
    /** Whether a name in that range has changed since it was listed. */
    private boolean hasChanged;

    /** Returns a sort key in depth-first order: a directory, then its contents, then the next name. */
    static byte[] key(EntryPath path) {
        return path.toString().replace('/', '\0').getBytes(StandardCharsets.UTF_8);
    }

    void changed(EntryPath path, long bytes) {
        byte[] key = key(path);
        if (Arrays.compareUnsigned(key, position) <= 0) stored += bytes;
        else if (Arrays.compareUnsigned(key, listed) <= 0) hasChanged = true;
    }

    /**
     * Starts watching the range just listed for changes.
     *
     * @param end the last key in the range
     */
    void listed(byte[] end) {
        listed = end;
        hasChanged = false;
    }

    /**
     * Adds the size of the listed range.
     *
     * @return false if the range changed in the meantime and must be listed again
     */
    boolean add(long bytes) {
        if (hasChanged) return false;
        stored += bytes;
        position = listed;
        return true;
    }
}
