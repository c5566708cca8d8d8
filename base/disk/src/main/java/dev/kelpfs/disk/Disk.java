package dev.kelpfs.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Kelp's file system abstraction. All methods may block. Thread-safe.
 *
 * <p>Failures are {@link IOException}s whose message includes the path: {@link java.nio.file.NoSuchFileException} if a
 * file is missing, {@link java.nio.file.FileAlreadyExistsException} if a file unexpectedly exists,
 * {@link DiskFullException} if there is no space left, and {@link DeviceErrorException} if the underlying device
 * failed. Unless documented otherwise, a method that throws has changed nothing.
 */
public interface Disk {
    /**
     * File open mode. On systems with file permissions, new files are readable and writable only by the process's user.
     */
    enum Open {
        /** The file must exist; writes are rejected. */
        READ,
        /** The file must exist. */
        READ_WRITE,
        /** Creates the file if it is missing; existing content is preserved. */
        CREATE,
        /** Creates the file, which must not already exist. */
        CREATE_NEW
    }

    DiskFile open(Path path, Open mode) throws IOException;

    boolean exists(Path path);

    /**
     * Returns a key that identifies the file currently at a path. Keys are equal for the same file, and differ once it
     * has been replaced.
     *
     * @return empty if the file does not exist
     */
    default Optional<Object> identity(Path path) {
        return exists(path) ? Optional.of(path) : Optional.empty();
    }

    /** Returns a key that is equal for paths on the same file system, or empty if that is unknown. */
    default Optional<Object> device(Path path) {
        return Optional.empty();
    }

    boolean isDirectory(Path path);

    /** Returns the sorted entry names of a directory. */
    List<String> list(Path directory) throws IOException;

    /** Creates the directory and its missing parents. */
    void createDirectories(Path directory) throws IOException;

    /** Renames a file atomically. An existing file at the target is replaced; an existing directory is an error. */
    void rename(Path from, Path to) throws IOException;

    /** Removes a file or an empty directory. Does nothing if it is missing. */
    void delete(Path path) throws IOException;

    /** Recursively removes a file or directory, if it exists. Symbolic links are removed, not followed. Not atomic. */
    default void deleteTree(Path path) throws IOException {
        if (isDirectory(path)) {
            for (String name : list(path)) deleteTree(path.resolve(name));
        }
        delete(path);
    }

    /** Syncs a directory, so that preceding creates, renames and deletes in it survive a power loss. */
    void syncDirectory(Path directory) throws IOException;

    /** Returns the total and free space of the file system that contains the path. */
    DiskSpace space(Path path) throws IOException;

    /** Returns the length of a file in bytes. */
    default long size(Path path) throws IOException {
        try (DiskFile file = open(path, Open.READ)) {
            return file.size();
        }
    }

    /** Copies a file to a path that does not exist yet, and syncs the copy but not its directory. */
    default void copy(Path from, Path to, ByteBuffer buffer) throws IOException {
        try (DiskFile source = open(from, Open.READ);
                DiskFile target = open(to, Open.CREATE_NEW)) {
            for (long copied = 0; source.read(buffer.clear(), copied) > 0; copied += buffer.limit())
                target.write(buffer.flip(), copied);
            target.sync();
        }
    }

    /** Returns the content of a small file, or its first {@code maxBytes} bytes if it is longer. */
    default ByteBuffer read(Path path, int maxBytes) throws IOException {
        try (DiskFile file = open(path, Open.READ)) {
            ByteBuffer content = ByteBuffer.allocate((int) Math.min(file.size(), maxBytes));
            file.fill(content, 0);
            return content.flip();
        }
    }

    /**
     * Creates or replaces a small file atomically and durably. The content is staged under the file's name plus
     * {@code .tmp}, so calls for the same path must not overlap.
     */
    default void replace(Path path, ByteBuffer content) throws IOException {
        Path staged = path.resolveSibling(path.getFileName() + ".tmp");
        delete(staged);
        try (DiskFile file = open(staged, Open.CREATE_NEW)) {
            file.write(content, 0);
            file.sync();
        }
        rename(staged, path);
        syncDirectory(Objects.requireNonNullElse(path.getParent(), Path.of(".")));
    }

    /** Returns the modification time in seconds since the epoch. */
    long modifiedEpochSeconds(Path path) throws IOException;

    /** Sets the modification time, for example to preserve it on a copy. */
    void setModified(Path path, long epochSeconds) throws IOException;

    /** Returns whether this process has write permission for the path. */
    boolean isWritable(Path path);

    /**
     * Returns an ASCII token that a copy of the file does not share: its inode number and, because those are reused, its
     * creation time. Where that is unknown, the modification time takes its place. Unlike {@link #identity}, it survives a remount. Empty if the disk has no such token.
     */
    default Optional<String> fingerprint(Path path) throws IOException {
        return Optional.empty();
    }

    /**
     * Creates a directory that only the process's user can read, on systems with file permissions. An existing
     * directory is left unchanged.
     */
    default void createPrivateDirectory(Path directory) throws IOException {
        createDirectories(directory);
    }

    /**
     * Sets the permissions of a file or directory, on systems that support them.
     *
     * @param mode the nine permission bits, as for {@code chmod}
     */
    default void setPermissions(Path path, int mode) throws IOException {}

    /** Returns whether the path is a Unix socket. */
    default boolean isSocket(Path path) {
        return false;
    }

    /**
     * Locks a file until the lock is closed or the process exits. Creates the file if necessary and writes
     * {@code owner} to it if there is space, so that other processes can report who holds the lock. No other code in this process may
     * open the file while it is locked, because closing any descriptor for the file releases the lock.
     *
     * @throws LockHeldException if the lock is already held, by this or another process; the exception includes the
     *     holder's description
     */
    DiskLock lock(Path path, String owner) throws IOException;

    /** A held file lock. Closing it releases the lock but does not delete the lock file. */
    interface DiskLock extends Closeable {
        @Override
        void close() throws IOException;
    }
}
