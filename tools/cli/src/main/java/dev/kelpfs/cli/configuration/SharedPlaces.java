package dev.kelpfs.cli.configuration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/**
 * Guards against world-writable locations such as {@code /tmp}. Neither configuration nor executable code is loaded
 * from them.
 */
public final class SharedPlaces {
    private SharedPlaces() {}

    /**
     * Rejects a world-writable file or directory.
     *
     * @throws IOException if it is world-writable; the message explains what to do
     */
    public static void refuse(Path place, String remedy) throws IOException {
        boolean hasPermissions = place.getFileSystem().supportedFileAttributeViews().contains("posix");
        if (!hasPermissions || !Files.getPosixFilePermissions(place).contains(PosixFilePermission.OTHERS_WRITE)) return;
        throw new IOException(place.toAbsolutePath().normalize() + " is world-writable; " + remedy);
    }
}
