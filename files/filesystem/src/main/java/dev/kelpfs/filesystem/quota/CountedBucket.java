package dev.kelpfs.filesystem.quota;

import dev.kelpfs.entry.EntryPath;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The byte count of one bucket. During the initial scan, changes ahead of the scan position are ignored, because the
 * scan will pick them up. Access is guarded by the {@link BucketUsage} lock.
 */
final class CountedBucket {
    /** Sentinel key that sorts after all paths, because 0xff never occurs in UTF-8. */
    static final byte[] END = {(byte) 0xff};

    /** Bytes in the files counted so far. */
    long stored;
    /** Bytes reserved by in-flight writes. */
    long reserved;
    /** The scan position in {@link #key} order; everything up to it is counted. */
    private byte[] position = {};
    /** The end of the range currently being listed. */
    private byte[] listed = {};
    /** True if an entry in the current range has changed since the range was listed. */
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
