package dev.kelpfs.consensus.membership;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognizes a state directory that was restored by copying files. The file {@code origin} holds one line with its own
 * {@linkplain Disk#fingerprint fingerprint}, which a copy does not share. It is replaced at every start and stop, so that it
 * also differs when an older copy is written over it. A file system snapshot that is rolled back is not recognized.
 *
 * <p>The file is not synced: one that is missing or incomplete after a power loss indicates no copy.
 *
 * <p>Source: docs/recovery.md, Restoring a master from a backup.
 */
final class CopyMarker {
    private static final Logger LOG = LoggerFactory.getLogger(CopyMarker.class);
    private static final String NAME = "origin";
    private static final int MAX_BYTES = 256;

    private CopyMarker() {}

    static boolean isCopy(Disk disk, Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        Optional<String> fingerprint = disk.exists(path) ? disk.fingerprint(path) : Optional.empty();
        if (fingerprint.isEmpty()) return false;
        String line = US_ASCII.decode(disk.read(path, MAX_BYTES)).toString();
        return line.endsWith("\n") && !line.strip().equals(fingerprint.get());
    }

    /** Marks the directory as the original. A failure is only logged, because it causes at most a needless skip. */
    static void renew(Disk disk, Path directory) {
        try {
            if (disk.fingerprint(directory).isPresent()) write(disk, directory);
        } catch (IOException e) {
            LOG.warn("Failed to write {}: {}", directory.resolve(NAME), e.getMessage());
        }
    }

    private static void write(Disk disk, Path directory) throws IOException {
        Path next = directory.resolve(NAME + ".tmp");
        disk.delete(next);
        try (DiskFile file = disk.open(next, Open.CREATE)) {
            // The modification time may be part of the fingerprint, so the write must not change it. It differs from
            // the last one, because rsync skips a file whose size and time are unchanged.
            Path last = directory.resolve(NAME);
            long modified = Math.max(
                    disk.modifiedEpochSeconds(next), disk.exists(last) ? disk.modifiedEpochSeconds(last) + 1 : 0);
            disk.setModified(next, modified);
            file.write(US_ASCII.encode(disk.fingerprint(next).orElseThrow() + "\n"), 0);
            disk.setModified(next, modified);
        }
        disk.rename(next, directory.resolve(NAME));
    }
}
