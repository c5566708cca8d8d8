package dev.kelpfs.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A fresh directory for one test. {@link #close()} deletes it, unless {@link #keep()} was called because the test
 * failed, in which case its path is printed instead. {@link TestDirectories} automates this for JUnit tests.
 */
public final class TestDirectory implements AutoCloseable {
    private static final int MAX_ATTEMPTS = 50;
    private static final long RETRY_DELAY_NANOS = 20_000_000;

    private final Path path;
    private final AtomicBoolean kept = new AtomicBoolean();

    private TestDirectory(Path path) {
        this.path = path;
    }

    /** Creates {@code <temporary directory>/kelp-<name>-<random>}. */
    public static TestDirectory create(String name) {
        try {
            return new TestDirectory(
                    Files.createTempDirectory("kelp-" + name.replaceAll("[^A-Za-z0-9.-]+", "-") + "-"));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "failed to create a directory under " + System.getProperty("java.io.tmpdir"), e);
        }
    }

    /** Returns the directory's absolute path. */
    public Path path() {
        return path;
    }

    /** Resolves a path inside the directory without creating it. */
    public Path resolve(String relative) {
        return path.resolve(relative);
    }

    /** Makes {@link #close()} keep the directory and print its path. */
    public void keep() {
        kept.set(true);
    }

    @Override
    public void close() {
        if (kept.get()) {
            System.out.println("kept for inspection: " + path);
            return;
        }
        try {
            deleteAll();
        } catch (IOException e) {
            throw new UncheckedIOException("failed to delete " + path, e);
        }
    }

    /**
     * Deletes the tree with retries, because threads and processes that are shutting down may still write to a
     * directory that was just emptied.
     */
    private void deleteAll() throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.walkFileTree(path, new Deleter());
                return;
            } catch (DirectoryNotEmptyException e) {
                if (attempt == MAX_ATTEMPTS) throw e;
                LockSupport.parkNanos(RETRY_DELAY_NANOS);
            }
        }
    }

    private static final class Deleter extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            // Tests remove permissions to provoke errors; restore them so that the contents can be deleted.
            directory.toFile().setWritable(true);
            directory.toFile().setExecutable(true);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
        }

        /** Ignores missing files, because a process that is shutting down may still be deleting its own. */
        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failed) throws IOException {
            if (failed instanceof NoSuchFileException) return FileVisitResult.CONTINUE;
            throw failed;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failed) throws IOException {
            if (failed != null) throw failed;
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
        }
    }
}
