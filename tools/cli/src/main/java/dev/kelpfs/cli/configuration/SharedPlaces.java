package dev.kelpfs.cli.configuration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/** Places where every user of this machine can put files, such as {@code /tmp}. Neither settings nor programs are taken from there. */
public final class SharedPlaces {
    private SharedPlaces() {}

    /** @throws IOException if everybody can change this file or directory; the message says what to do */
    public static void refuse(Path place, String remedy) throws IOException {
        boolean hasPermissions = place.getFileSystem().supportedFileAttributeViews().contains("posix");
        if (!hasPermissions || !Files.getPosixFilePermissions(place).contains(PosixFilePermission.OTHERS_WRITE)) return;
        throw new IOException(place.toAbsolutePath().normalize() + " is world-writable; " + remedy);
    }
}
