package dev.kelpfs.storage;

import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Preflight checks for a data directory, run before it is opened. */
public final class DirectoryCheck {
    private DirectoryCheck() {}

    /** Returns why a directory cannot be used for volumes, or empty if no problem is found. */
    public static Optional<String> problem(Disk disk, Path directory) {
        if (!disk.isDirectory(directory)) {
            return Optional.of(
                    "data directory " + directory + " does not exist or is not a directory; create it first");
        }
        if (!disk.isWritable(directory))
            return Optional.of("data directory " + directory + " is not writable by this process");
        try {
            disk.list(directory);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot read data directory " + directory + ": " + e.getMessage());
        }
    }

    /** Returns whether a store has used this directory before. */
    public static boolean wasUsed(Disk disk, Path directory) {
        return disk.exists(directory.resolve(DataDirectory.UUID_FILE));
    }
}
