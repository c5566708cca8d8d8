package dev.kelpfs.disk.real;

import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ReadOnlyBufferException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A file backed by a JDK channel, for platforms without native calls. It uses an {@code AsynchronousFileChannel} that
 * runs all work on the calling thread, because a regular {@code FileChannel} is closed when a thread using it is
 * interrupted.
 */
final class ChannelFile implements DiskFile {
    private static final FileAttribute<?>[] NONE = {};
    private static final FileAttribute<?>[] READ_AND_WRITE = {
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
    };
    private static final CallerRuns CALLER_RUNS = new CallerRuns();

    private final Path path;
    private final boolean writable;
    private final AsynchronousFileChannel channel;

    private ChannelFile(Path path, boolean writable, AsynchronousFileChannel channel) {
        this.path = path;
        this.writable = writable;
        this.channel = channel;
    }

    static ChannelFile open(Path path, Open mode) throws IOException {
        Set<? extends OpenOption> options = switch (mode) {
            case READ -> Set.of(StandardOpenOption.READ);
            case READ_WRITE -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
            case CREATE -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
            case CREATE_NEW -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
        };
        if (Files.isDirectory(path)) {
            if (mode == Open.CREATE || mode == Open.CREATE_NEW) {
                throw new FileAlreadyExistsException(path.toString(), null, "exists and is a directory");
            }
            throw new FileSystemException(path.toString(), null, "is a directory, expected a file");
        }
        AsynchronousFileChannel channel = AsynchronousFileChannel.open(path, options, CALLER_RUNS, ownerOnly(path));
        return new ChannelFile(path, mode != Open.READ, channel);
    }

    /** Syncs a directory's entries to disk. */
    static void syncDirectory(Path directory) throws IOException {
        Set<? extends OpenOption> reading = Set.of(StandardOpenOption.READ);
        try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(directory, reading, CALLER_RUNS)) {
            new ChannelFile(directory, false, channel).force(true);
        }
    }

    /**
     * Acquires an OS lock on the whole file, held until the file is closed.
     *
     * @return false if another process holds it
     */
    boolean tryLock() throws IOException {
        return channel.tryLock() != null;
    }

    @Override
    public int read(ByteBuffer target, long offset) throws IOException {
        checkOpen();
        if (target.isReadOnly()) throw new ReadOnlyBufferException();
        return resultOf(channel.read(target, offset), "read at offset " + offset + " of");
    }

    @Override
    public int readNow(ByteBuffer target, long offset) throws IOException {
        if (!target.isDirect()) throw new IllegalArgumentException("readNow requires a direct buffer");
        if (target.isReadOnly()) throw new ReadOnlyBufferException();
        checkOffset(offset);
        checkOpen();
        return target.hasRemaining() ? WOULD_BLOCK : 0;
    }

    @Override
    public void write(ByteBuffer[] sources, long offset) throws IOException {
        checkOffset(offset);
        checkWritable();
        long at = offset;
        for (ByteBuffer source : sources) {
            while (source.hasRemaining()) at += resultOf(channel.write(source, at), "write at offset " + at + " of");
        }
    }

    @Override
    public long size() throws IOException {
        try {
            return channel.size();
        } catch (IOException e) {
            throw translate(e, "size of");
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        checkWritable();
        long currentSize = size();
        if (size < 0 || size > currentSize)
            throw new IllegalArgumentException(
                    "cannot truncate " + path + " from " + currentSize + " to " + size + " bytes");
        try {
            channel.truncate(size);
        } catch (IOException e) {
            throw translate(e, "truncate");
        }
    }

    @Override
    public void sync() throws IOException {
        force(false);
    }

    private void force(boolean metadata) throws IOException {
        try {
            channel.force(metadata);
        } catch (IOException e) {
            throw translate(e, "sync");
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    // The future is already complete when the channel returns it, so this never blocks and cannot be interrupted.
    private int resultOf(Future<Integer> result, String operation) throws IOException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException io) throw translate(io, operation);
            throw new IllegalStateException("file channel for " + path + " failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(operation + " " + path + " was interrupted", e);
        }
    }

    private void checkOpen() throws ClosedChannelException {
        if (!channel.isOpen()) throw new ClosedChannelException();
    }

    private void checkWritable() throws ClosedChannelException {
        checkOpen();
        if (!writable) throw new NonWritableChannelException();
    }

    private static void checkOffset(long offset) {
        if (offset < 0) throw new IllegalArgumentException("negative offset " + offset);
    }

    // The JDK reveals the errno only through the exception message.
    private IOException translate(IOException failed, String operation) {
        if (failed instanceof ClosedChannelException) return failed;
        String text = String.valueOf(failed.getMessage());
        if (text.contains("No space left") || text.contains("quota exceeded")) return new DiskFullException(path);
        if (text.contains("Input/output error")) return new DeviceErrorException(path, operation);
        return new IOException(operation + " " + path + ": " + text, failed);
    }

    /** Runs each task synchronously on the calling thread. */
    private static final class CallerRuns extends AbstractExecutorService {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }

    /** Returns the attributes for a new file, or none on non-POSIX file systems. */
    static FileAttribute<?>[] ownerOnly(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix") ? READ_AND_WRITE : NONE;
    }
}
