package dev.kelpfs.disk.faulty;

import java.nio.file.Path;

/**
 * A call made to a faulty disk.
 *
 * @param number one-based index among mutating and sync calls; 0 for a read
 * @param bytes length of the write, read or reservation; otherwise 0
 */
public record DiskCall(int number, Kind kind, Path path, long bytes) {
    public enum Kind {
        READ,
        CREATE,
        RESERVE,
        WRITE,
        TRUNCATE,
        SYNC,
        RENAME,
        DELETE,
        SYNC_DIRECTORY
    }
}
