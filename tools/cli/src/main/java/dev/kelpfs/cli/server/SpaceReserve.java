package dev.kelpfs.cli.server;

import dev.kelpfs.core.IoErrorText;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disk space that is set aside for starting on a full disk. Masters and filers have to write before they can serve
 * reads: a vote, or the tables recovered from a write-ahead log. The space is preallocated to an empty file.
 *
 * <p>Source: docs/disk-faults.md, Full disk at startup.
 */
final class SpaceReserve {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceReserve.class);

    static final String FILE_NAME = ".kelp-reserve";
    static final long BYTES = 32 << 20;

    /** Well above what a release leaves free, so that the same start never takes the space back. */
    private static final long MIN_FREE_BYTES_TO_CREATE = 4 * BYTES;

    private SpaceReserve() {}

    /**
     * Releases a directory's reserve if its disk is nearly full, and creates it if there is plenty of space. A failure
     * is only logged.
     *
     * @return the directory
     */
    static Path adjust(Disk disk, Path directory) {
        Path path = directory.resolve(FILE_NAME);
        try {
            long free = disk.space(directory).freeBytes();
            if (free < BYTES && disk.exists(path)) {
                disk.delete(path);
                // Some file systems reuse the blocks only once the deletion is durable.
                disk.syncDirectory(directory);
                LOG.warn(
                        "released the reserve of {} MiB in {} to start on a nearly full disk; free up space, and the"
                                + " next start restores the reserve",
                        BYTES >> 20,
                        directory);
            } else if (free >= MIN_FREE_BYTES_TO_CREATE) {
                try (DiskFile file = disk.open(path, Disk.Open.CREATE)) {
                    file.reserve(BYTES);
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot maintain the space reserve {}: {}", path, IoErrorText.of(e));
        }
        return directory;
    }
}
