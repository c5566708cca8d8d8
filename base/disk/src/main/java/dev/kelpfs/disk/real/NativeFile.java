package dev.kelpfs.disk.real;

import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.ReadOnlyBufferException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.charset.Charset;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A file backed by a raw file descriptor. The descriptor is closed only after all calls using it have finished, because
 * the kernel reuses its number and a late call could then read or write an unrelated file.
 */
final class NativeFile implements DiskFile {
    /** Mode of new files: accessible only to the process's user. */
    private static final int MODE = 0600;

    private static final int CLOSED = Integer.MIN_VALUE;

    /** The JVM's file name encoding, so that a name refers to the same file here as in {@code java.nio.file}. */
    private static final Charset FILE_NAME_CHARSET = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

    private final Path path;
    private final int fd;
    private final boolean writable;
    private final Supplier<NowaitReadSupport> readNowSupport;
    /**
     * Whether the file system supports non-blocking reads. Resolved lazily, because the check costs a system call and
     * most files are read only once.
     */
    private volatile @Nullable NowaitReadSupport readNow;

    /** Number of calls in progress, combined with the {@link #CLOSED} bit. */
    private final AtomicInteger activeCalls = new AtomicInteger();

    private NativeFile(Path path, int fd, boolean writable, Supplier<NowaitReadSupport> readNowSupport) {
        this.path = path;
        this.fd = fd;
        this.writable = writable;
        this.readNowSupport = readNowSupport;
    }

    /**
     * Opens a file.
     *
     * @param readNowSupport looks up whether non-blocking reads are supported; called lazily on a reading thread,
     *     possibly more than once
     */
    static NativeFile open(Path path, Open mode, Supplier<NowaitReadSupport> readNowSupport) throws IOException {
        int flags = switch (mode) {
            case READ -> NativeCalls.O_RDONLY;
            case READ_WRITE -> NativeCalls.O_RDWR;
            case CREATE -> NativeCalls.O_RDWR | NativeCalls.O_CREAT;
            case CREATE_NEW -> NativeCalls.O_RDWR | NativeCalls.O_CREAT | NativeCalls.O_EXCL;
        };
        return new NativeFile(path, descriptor(path, flags), mode != Open.READ, readNowSupport);
    }

    /** Syncs a directory's entries to disk. */
    static void syncDirectory(Path directory) throws IOException {
        int fd = descriptor(directory, NativeCalls.O_RDONLY);
        NativeFile open = new NativeFile(directory, fd, false, () -> new NowaitReadSupport(false));
        ScratchMemory scratch = open.begin();
        try {
            while (NativeCalls.fsync(scratch, fd) < 0) open.retryIfInterrupted(scratch, "sync of directory");
        } finally {
            open.end(scratch);
            open.close();
        }
    }

    private static int descriptor(Path path, int flags) throws IOException {
        byte[] name = path.toAbsolutePath().toString().getBytes(FILE_NAME_CHARSET);
        ScratchMemory scratch = ScratchMemory.acquire();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment text = arena.allocate(name.length + 1L); // zero-filled, so the name is NUL-terminated
            MemorySegment.copy(name, 0, text, ValueLayout.JAVA_BYTE, 0, name.length);
            while (true) {
                int fd = NativeCalls.open(scratch, text.address(), flags | NativeCalls.O_CLOEXEC, MODE);
                if (fd >= 0) return fd;
                int error = scratch.error();
                if (error == NativeCalls.EISDIR && (flags & NativeCalls.O_CREAT) != 0) {
                    throw new FileAlreadyExistsException(path.toString(), null, "exists and is a directory");
                }
                if (error != NativeCalls.EINTR) throw NativeFailures.of(path, "open", error);
            }
        } finally {
            scratch.release();
        }
    }

    @Override
    public int read(ByteBuffer target, long offset) throws IOException {
        checkArguments(target, offset);
        ScratchMemory scratch = begin();
        try {
            if (!target.hasRemaining()) return 0;
            ByteBuffer direct = target.isDirect() ? target : scratch.stagingBuffer();
            int requested = Math.min(target.remaining(), direct.remaining());
            int bytesRead = pread(scratch, direct, requested, offset);
            if (bytesRead == 0) return END_OF_FILE;
            if (direct == target) {
                target.position(target.position() + bytesRead);
            } else {
                target.put(direct.limit(bytesRead));
            }
            return bytesRead;
        } finally {
            end(scratch);
        }
    }

    private int pread(ScratchMemory scratch, ByteBuffer direct, int bytes, long offset) throws IOException {
        try {
            while (true) {
                long bytesRead = NativeCalls.pread(scratch, fd, address(direct), bytes, offset);
                if (bytesRead >= 0) return (int) bytesRead;
                retryIfInterrupted(scratch, "read at offset " + offset + " of");
            }
        } finally {
            Reference.reachabilityFence(direct);
        }
    }

    @Override
    public int readNow(ByteBuffer target, long offset) throws IOException {
        if (!target.isDirect()) throw new IllegalArgumentException("readNow requires a direct buffer");
        checkArguments(target, offset);
        ScratchMemory scratch = begin();
        try {
            if (!target.hasRemaining()) return 0;
            NowaitReadSupport support = readNow;
            if (support == null) {
                support = readNowSupport.get();
                readNow = support;
            }
            if (!support.supported()) return WOULD_BLOCK;
            int bytesRead = (int) NativeCalls.preadNow(scratch, fd, address(target), target.remaining(), offset);
            if (bytesRead > 0) {
                target.position(target.position() + bytesRead);
                return bytesRead;
            }
            if (bytesRead == 0) return END_OF_FILE;
            int error = scratch.error();
            switch (error) {
                case NativeCalls.EAGAIN, NativeCalls.EINTR -> {}
                case NativeCalls.EOPNOTSUPP, NativeCalls.ENOSYS -> support.markUnsupported();
                default -> throw NativeFailures.of(path, "read at offset " + offset + " of", error);
            }
            return WOULD_BLOCK;
        } finally {
            Reference.reachabilityFence(target);
            end(scratch);
        }
    }

    @Override
    public boolean canSend() {
        return NativeCalls.hasSend();
    }

    @Override
    public long send(int socket, long offset, long bytes) throws IOException {
        checkOffset(offset);
        if (!canSend()) return CANNOT_SEND;
        ScratchMemory scratch = begin();
        try {
            while (true) {
                long sent = NativeCalls.sendfile(scratch, socket, fd, offset, bytes);
                if (sent >= 0) return sent;
                int error = scratch.error();
                switch (error) {
                    case NativeCalls.EINTR -> {}
                    case NativeCalls.EAGAIN -> {
                        return 0;
                    }
                    case NativeCalls.EINVAL, NativeCalls.ENOSYS, NativeCalls.EOPNOTSUPP -> {
                        return CANNOT_SEND;
                    }
                    default -> throw NativeFailures.of(path, "send at offset " + offset + " of", error);
                }
            }
        } finally {
            end(scratch);
        }
    }

    @Override
    public void write(ByteBuffer[] sources, long offset) throws IOException {
        checkOffset(offset);
        ScratchMemory scratch = beginWriting();
        try {
            if (fitsStagingBuffer(sources)) {
                ByteBuffer staging = scratch.stagingBuffer();
                for (ByteBuffer source : sources) staging.put(source);
                writeAll(scratch, staging.flip(), offset);
            } else if (sources.length == 1 && sources[0].isDirect()) {
                writeAll(scratch, sources[0], offset);
            } else {
                gather(scratch, sources, offset);
            }
        } finally {
            Reference.reachabilityFence(sources);
            end(scratch);
        }
    }

    // The kernel cannot read heap buffers, so a small write that includes a heap buffer is copied to the staging buffer
    // and issued as a single system call.
    private static boolean fitsStagingBuffer(ByteBuffer[] sources) {
        long total = 0;
        boolean heap = false;
        for (ByteBuffer source : sources) {
            total += source.remaining();
            heap |= !source.isDirect();
        }
        return heap && total <= ScratchMemory.STAGING_BYTES;
    }

    private void gather(ScratchMemory scratch, ByteBuffer[] sources, long offset) throws IOException {
        long at = offset;
        int first = 0;
        while (first < sources.length) {
            ByteBuffer source = sources[first];
            if (!source.hasRemaining()) {
                first++;
            } else if (!source.isDirect()) {
                ByteBuffer staging = scratch.stagingBuffer();
                int bytes = Math.min(staging.remaining(), source.remaining());
                staging.put(source.slice(source.position(), bytes));
                writeAll(scratch, staging.flip(), at);
                source.position(source.position() + bytes);
                at += bytes;
            } else {
                at += gatherDirect(scratch, sources, first, at);
            }
        }
    }

    private long gatherDirect(ScratchMemory scratch, ByteBuffer[] sources, int first, long offset) throws IOException {
        int ranges = 0;
        for (int i = first; i < sources.length && ranges < ScratchMemory.MAX_RANGES && sources[i].isDirect(); i++) {
            if (sources[i].hasRemaining()) scratch.vector(ranges++, address(sources[i]), sources[i].remaining());
        }
        long written = NativeCalls.pwritev(scratch, fd, ranges, offset);
        if (written < 0) {
            retryIfInterrupted(scratch, "write at offset " + offset + " of");
            return 0;
        }
        long remaining = written;
        for (int i = first; remaining > 0; i++) {
            int bytes = (int) Math.min(remaining, sources[i].remaining());
            sources[i].position(sources[i].position() + bytes);
            remaining -= bytes;
        }
        return written;
    }

    private void writeAll(ScratchMemory scratch, ByteBuffer direct, long offset) throws IOException {
        long at = offset;
        while (direct.hasRemaining()) {
            long written = NativeCalls.pwrite(scratch, fd, address(direct), direct.remaining(), at);
            if (written >= 0) {
                direct.position(direct.position() + (int) written);
                at += written;
            } else {
                retryIfInterrupted(scratch, "write at offset " + at + " of");
            }
        }
    }

    @Override
    public long size() throws IOException {
        ScratchMemory scratch = begin();
        try {
            return size(scratch);
        } finally {
            end(scratch);
        }
    }

    private long size(ScratchMemory scratch) throws IOException {
        long size = NativeCalls.size(scratch, fd);
        if (size < 0) throw NativeFailures.of(path, "size of", scratch.error());
        return size;
    }

    @Override
    public void reserve(long bytes) throws IOException {
        ScratchMemory scratch = beginWriting();
        try {
            if (bytes <= 0 || NativeCalls.reserve(scratch, fd, bytes) >= 0) return;
            int error = scratch.error();
            // Any other error means that the file system does not support preallocation, which is fine.
            if (error == NativeCalls.ENOSPC || error == NativeCalls.EDQUOT || error == NativeCalls.EIO) {
                throw NativeFailures.of(path, "reserve space for", error);
            }
        } finally {
            end(scratch);
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        ScratchMemory scratch = beginWriting();
        try {
            long currentSize = size(scratch);
            if (size < 0 || size > currentSize) {
                throw new IllegalArgumentException(
                        "cannot truncate " + path + " from " + currentSize + " to " + size + " bytes");
            }
            while (NativeCalls.ftruncate(scratch, fd, size) < 0) retryIfInterrupted(scratch, "truncate");
        } finally {
            end(scratch);
        }
    }

    @Override
    public void sync() throws IOException {
        ScratchMemory scratch = begin();
        try {
            while (NativeCalls.fdatasync(scratch, fd) < 0) retryIfInterrupted(scratch, "sync");
        } finally {
            end(scratch);
        }
    }

    @Override
    public void close() throws IOException {
        if (activeCalls.getAndUpdate(calls -> calls | CLOSED) != 0)
            return; // the last active call closes the descriptor
        ScratchMemory scratch = ScratchMemory.acquire();
        try {
            releaseDescriptor(scratch);
        } finally {
            scratch.release();
        }
    }

    private void releaseDescriptor(ScratchMemory scratch) throws IOException {
        // Linux releases the descriptor even if close fails, so a retry could close another file.
        if (NativeCalls.close(scratch, fd) < 0 && scratch.error() != NativeCalls.EINTR) {
            throw NativeFailures.of(path, "close", scratch.error());
        }
    }

    /** Begins a call, keeping the descriptor open until {@link #end}. */
    private ScratchMemory begin() throws ClosedChannelException {
        ScratchMemory scratch = ScratchMemory.acquire();
        int calls = activeCalls.get();
        while (calls >= 0) {
            if (activeCalls.compareAndSet(calls, calls + 1)) return scratch;
            calls = activeCalls.get();
        }
        scratch.release();
        throw new ClosedChannelException();
    }

    private ScratchMemory beginWriting() throws IOException {
        ScratchMemory scratch = begin();
        if (writable) return scratch;
        end(scratch);
        throw new NonWritableChannelException();
    }

    private void end(ScratchMemory scratch) throws IOException {
        try {
            if (activeCalls.decrementAndGet() == CLOSED) releaseDescriptor(scratch);
        } finally {
            scratch.release();
        }
    }

    private void retryIfInterrupted(ScratchMemory scratch, String operation) throws IOException {
        if (scratch.error() != NativeCalls.EINTR) throw NativeFailures.of(path, operation, scratch.error());
    }

    private static void checkArguments(ByteBuffer target, long offset) {
        if (target.isReadOnly()) throw new ReadOnlyBufferException(); // the kernel ignores the read-only flag
        checkOffset(offset);
    }

    private static void checkOffset(long offset) {
        if (offset < 0) throw new IllegalArgumentException("negative offset " + offset);
    }

    /** Returns the address of the first remaining byte of a direct buffer. */
    private static long address(ByteBuffer direct) {
        return MemorySegment.ofBuffer(direct).address();
    }

    /** Tracks whether a file system supports non-blocking reads. Support is assumed until a read proves otherwise. */
    static final class NowaitReadSupport {
        private volatile boolean supported;

        NowaitReadSupport(boolean supported) {
            this.supported = supported;
        }

        boolean supported() {
            return supported;
        }

        /** Marks non-blocking reads as unsupported, so that they are not attempted again. */
        void markUnsupported() {
            supported = false;
        }
    }
}
