package dev.kelpfs.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/**
 * Guards against world-writable locations such as {@code /tmp}. Neither configuration nor executable code is loaded
 * from them.
 */
public final class WorldWritablePaths {
    private WorldWritablePaths() {}

    /**
     * Rejects a world-writable file or directory.
     *
     * @throws IOException if it is world-writable; the message explains what to do
     */
    public static void reject(Path path, String remedy) throws IOException {
        boolean hasPermissions =
                path.getFileSystem().supportedFileAttributeViews().contains("posix");
        if (!hasPermissions || !Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_WRITE)) return;
        throw new IOException(path.toAbsolutePath().normalize() + " is world-writable; " + remedy);
    }
}
