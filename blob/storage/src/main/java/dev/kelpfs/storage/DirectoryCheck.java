package dev.kelpfs.storage;

import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** What is known of a data directory before it is opened. */
public final class DirectoryCheck {
    private DirectoryCheck() {}

    /** Why no volumes can be served from a directory; empty if nothing speaks against it. */
    public static Optional<String> problem(Disk disk, Path directory) {
        if (!disk.isDirectory(directory)) {
            return Optional.of("data directory " + directory + " does not exist or is not a directory; create it first");
        }
        if (!disk.isWritable(directory)) return Optional.of("data directory " + directory + " is not writable by this process");
        try {
            disk.list(directory);
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of("cannot read data directory " + directory + ": " + failed.getMessage());
        }
    }

    /** Whether a store has had this directory before. */
    public static boolean wasUsed(Disk disk, Path directory) {
        return disk.exists(directory.resolve(DataDirectory.UUID_FILE));
    }
}
