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

/** A file lock that reserves a port across all tests on this machine. The kernel releases it when the process exits. */
final class PortLock implements AutoCloseable {
    /**
     * Files that this process has locked. Checked before opening a file, because closing a second channel to it would
     * release the first channel's lock.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;

    private PortLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Returns {@code <temporary directory>/kelp-ports}, creating it on first use with access for all users. */
    static Path sharedDirectory() {
        Path directory = Path.of(System.getProperty("java.io.tmpdir"), "kelp-ports");
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
                Files.setPosixFilePermissions(directory, EnumSet.allOf(PosixFilePermission.class));
            }
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException("failed to create " + directory, e);
        }
    }

    static Optional<PortLock> tryAcquire(Path directory, int port) {
        Path file = directory.resolve(port + ".lock");
        if (!HELD.add(file)) return Optional.empty();
        FileChannel channel = null;
        try {
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() != null) {
                makeWorldWritable(file);
                return Optional.of(new PortLock(file, channel));
            }
        } catch (IOException | OverlappingFileLockException e) {
            // The file belongs to another user; the caller tries the next port.
        }
        closeQuietly(channel);
        HELD.remove(file);
        return Optional.empty();
    }

    /** Makes the file world-writable, because it outlives the lock and another user may need the port next. */
    private static void makeWorldWritable(Path file) {
        try {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
        } catch (IOException e) {
            // The file belongs to another user, who has already made it world-writable.
        }
    }

    @Override
    public void close() {
        closeQuietly(channel);
        HELD.remove(file);
    }

    private static void closeQuietly(@Nullable FileChannel channel) {
        if (channel == null) return;
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("failed to close a port lock file", e);
        }
    }
}
