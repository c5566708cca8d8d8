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
 * A directory that goes with its owner. If the JVM is killed, the next one on this machine deletes it: while it is used, a file in it is
 * locked. Safe for all threads.
 */
final class TemporaryDirectory implements AutoCloseable {
    private static final String NAME = "kelp-embedded-";
    /** This JVM leaves its own alone: opening and closing the file would end the lock. */
    private static final String OWN = NAME + ProcessHandle.current().pid() + "-";
    private static final String LOCKED = "in-use";

    private final Path whole;
    private final FileChannel lock;

    private TemporaryDirectory(Path whole, FileChannel lock) {
        this.whole = whole;
        this.lock = lock;
    }

    /** @throws UncheckedIOException if there is no place for it */
    static TemporaryDirectory make() {
        try {
            Path whole = Files.createTempDirectory(OWN);
            FileChannel lock = FileChannel.open(whole.resolve(LOCKED), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            lock.lock();
            Files.createDirectory(whole.resolve("data"));
            deleteAbandoned(whole);
            return new TemporaryDirectory(whole, lock);
        } catch (IOException failed) {
            throw new UncheckedIOException("failed to create the Kelp data directory: " + failed.getMessage(), failed);
        }
    }

    /** What the owner may fill. */
    Path data() {
        return whole.resolve("data");
    }

    /** Those of JVMs that were killed. Only what belongs to the same user, so that nobody can have other files deleted. */
    private static void deleteAbandoned(Path own) throws IOException {
        try (DirectoryStream<Path> others = Files.newDirectoryStream(own.getParent(), NAME + "*")) {
            for (Path other : others) {
                if (!other.getFileName().toString().startsWith(OWN) && isAbandoned(other, own)) delete(other);
            }
        }
    }

    private static boolean isAbandoned(Path directory, Path own) {
        try {
            boolean isOwn = Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                    && Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own));
            if (!isOwn) return false;
            try (FileChannel lock = FileChannel.open(directory.resolve(LOCKED), StandardOpenOption.WRITE)) {
                return lock.tryLock() != null;
            }
        } catch (IOException used) {
            // Or it is just being made.
            return false;
        }
    }

    @Override
    public void close() {
        try {
            lock.close();
            delete(whole);
        } catch (IOException failed) {
            throw new UncheckedIOException("failed to delete the Kelp data in " + whole + ": " + failed.getMessage(), failed);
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
                public FileVisitResult postVisitDirectory(Path emptied, @Nullable IOException failed) throws IOException {
                    if (failed != null) throw failed;
                    Files.deleteIfExists(emptied);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (NoSuchFileException gone) {
            // As wanted.
        }
    }
}
