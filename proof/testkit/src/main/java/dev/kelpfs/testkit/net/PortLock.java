package dev.kelpfs.testkit.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A locked file that reserves a port among all tests on this machine; the kernel releases the lock when the process ends. */
final class PortLock implements AutoCloseable {
    /**
     * Files that this process has locked. Checked before a file is opened, because closing a second channel of a file
     * would release the lock of the first one.
     */
    private static final Set<Path> OURS = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;

    private PortLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** {@code <temporary directory>/kelp-ports}, made on first use, open to all users. */
    static Path sharedDirectory() {
        Path directory = Path.of(System.getProperty("java.io.tmpdir"), "kelp-ports");
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
                Files.setPosixFilePermissions(directory, EnumSet.allOf(PosixFilePermission.class));
            }
            return directory;
        } catch (IOException failed) {
            throw new UncheckedIOException("failed to create " + directory, failed);
        }
    }

    static Optional<PortLock> tryTake(Path directory, int port) {
        Path file = directory.resolve(port + ".lock");
        if (!OURS.add(file)) return Optional.empty();
        FileChannel channel = null;
        try {
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() != null) {
                openToAll(file);
                return Optional.of(new PortLock(file, channel));
            }
        } catch (IOException | OverlappingFileLockException notOurs) {
            // The file belongs to another user, so the next port is tried.
        }
        closeQuietly(channel);
        OURS.remove(file);
        return Optional.empty();
    }

    /** The file stays, and the next one to need the port may be another user. */
    private static void openToAll(Path file) {
        try {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
        } catch (IOException notOurs) {
            // Its owner has done this.
        }
    }

    @Override
    public void close() {
        closeQuietly(channel);
        OURS.remove(file);
    }

    private static void closeQuietly(@Nullable FileChannel channel) {
        if (channel == null) return;
        try {
            channel.close();
        } catch (IOException failed) {
            throw new UncheckedIOException("failed to close a port lock file", failed);
        }
    }
}
