package dev.kelpfs.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * A directory that is deleted on close. A lock file marks it as in use, so that a later JVM can detect and delete a
 * directory abandoned by a killed process. Thread-safe.
 */
final class TemporaryDirectory implements AutoCloseable {
    private static final String PREFIX = "kelp-embedded-";
    /**
     * Name prefix of the directories owned by this JVM. Cleanup skips them, because opening and closing their lock
     * files would release the locks.
     */
    private static final String OWN_PREFIX = PREFIX + ProcessHandle.current().pid() + "-";

    private static final String LOCK_FILE = "in-use";

    private final Path root;
    private final FileChannel lock;

    private TemporaryDirectory(Path root, FileChannel lock) {
        this.root = root;
        this.lock = lock;
    }

    /**
     * Creates and locks a new directory.
     *
     * @throws UncheckedIOException if it cannot be created
     */
    static TemporaryDirectory create() {
        try {
            Path root = Files.createTempDirectory(OWN_PREFIX);
            FileChannel lock =
                    FileChannel.open(root.resolve(LOCK_FILE), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            lock.lock();
            Files.createDirectory(root.resolve("data"));
            deleteAbandoned(root);
            return new TemporaryDirectory(root, lock);
        } catch (IOException e) {
            throw new UncheckedIOException("failed to create the Kelp data directory: " + e.getMessage(), e);
        }
    }

    /** Returns the subdirectory in which the caller stores its data. */
    Path data() {
        return root.resolve("data");
    }

    /**
     * Deletes directories left behind by killed JVMs. Only directories owned by the current user are considered, so
     * that another user cannot trick this process into deleting arbitrary files.
     */
    private static void deleteAbandoned(Path own) throws IOException {
        try (DirectoryStream<Path> others = Files.newDirectoryStream(own.getParent(), PREFIX + "*")) {
            for (Path other : others) {
                if (!other.getFileName().toString().startsWith(OWN_PREFIX) && isAbandoned(other, own)) delete(other);
            }
        }
    }

    private static boolean isAbandoned(Path directory, Path own) {
        try {
            boolean isOwn = Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                    && Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own));
            if (!isOwn) return false;
            try (FileChannel lock = FileChannel.open(directory.resolve(LOCK_FILE), StandardOpenOption.WRITE)) {
                return lock.tryLock() != null;
            }
        } catch (IOException e) {
            // In use, or still being created.
            return false;
        }
    }

    @Override
    public void close() {
        try {
            lock.close();
            delete(root);
        } catch (IOException e) {
            throw new UncheckedIOException("failed to delete the Kelp data in " + root + ": " + e.getMessage(), e);
        }
    }

    private static void delete(Path directory) throws IOException {
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    Files.deleteIfExists(file);
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult postVisitDirectory(Path emptied, @Nullable IOException failed)
                        throws IOException {
                    if (failed != null) throw failed;
                    Files.deleteIfExists(emptied);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (NoSuchFileException e) {
            // Already deleted.
        }
    }
}
