package dev.kelpfs.disk.real;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Bindings for file system calls on 64-bit Linux. Pointers are passed as raw addresses, so the caller must keep the
 * referenced memory alive. A failed call returns -1 and stores errno in the {@link ScratchMemory}.
 */
final class NativeCalls {
    static final int EPERM = 1;
    static final int ENOENT = 2;
    static final int EINTR = 4;
    static final int EIO = 5;
    static final int EAGAIN = 11;
    static final int EACCES = 13;
    static final int EEXIST = 17;
    static final int ENOTDIR = 20;
    static final int EISDIR = 21;
    static final int ENFILE = 23;
    static final int EMFILE = 24;
    static final int EINVAL = 22;
    static final int EFBIG = 27;
    static final int ENOSPC = 28;
    static final int EROFS = 30;
    static final int ENOSYS = 38;
    static final int EOPNOTSUPP = 95;
    static final int EDQUOT = 122;

    static final int O_RDONLY = 0;
    static final int O_RDWR = 2;
    static final int O_CREAT = 0x40;
    static final int O_EXCL = 0x80;
    static final int O_CLOEXEC = 0x80000;

    private static final long RWF_NOWAIT = 8;
    private static final long SEEK_END = 2;
    private static final long FALLOC_FL_KEEP_SIZE = 1;

    private static final MemoryLayout LONG = ValueLayout.JAVA_LONG;

    private static final boolean LINUX =
            System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("linux")
                    && ValueLayout.ADDRESS.byteSize() == Long.BYTES;

    /**
     * A single signature for all calls: each argument occupies a 64-bit register, and a function reads only as many
     * registers and bits as it declares. This holds on every platform where {@link #LINUX} is true, including for the
     * variadic mode of {@code open}. Each additional signature would add about 10 ms of code generation to startup.
     */
    private static final FunctionDescriptor FIVE_WORDS = FunctionDescriptor.of(LONG, LONG, LONG, LONG, LONG, LONG);

    private static final @Nullable MethodHandle OPEN = link("open");
    private static final @Nullable MethodHandle CLOSE = link("close");
    private static final @Nullable MethodHandle PREAD = link("pread");
    private static final @Nullable MethodHandle PREADV2 = link("preadv2");
    private static final @Nullable MethodHandle PWRITE = link("pwrite");
    private static final @Nullable MethodHandle PWRITEV = link("pwritev");
    private static final @Nullable MethodHandle SENDFILE = link("sendfile");
    private static final @Nullable MethodHandle LSEEK = link("lseek");
    private static final @Nullable MethodHandle FTRUNCATE = link("ftruncate");
    private static final @Nullable MethodHandle FDATASYNC = link("fdatasync");
    private static final @Nullable MethodHandle FSYNC = link("fsync");
    private static final @Nullable MethodHandle FALLOCATE = link("fallocate");

    private NativeCalls() {}

    /** Returns whether native calls are available on this platform. */
    static boolean available() {
        return OPEN != null
                && CLOSE != null
                && PREAD != null
                && PWRITE != null
                && PWRITEV != null
                && LSEEK != null
                && FTRUNCATE != null
                && FDATASYNC != null
                && FSYNC != null;
    }

    /** Returns whether the C library supports non-blocking reads. */
    static boolean hasReadNow() {
        return PREADV2 != null;
    }

    /** Returns whether the C library supports {@code sendfile}. */
    static boolean hasSend() {
        return SENDFILE != null;
    }

    /**
     * Returns the handle of a function whose availability the caller has already checked. The JIT compiler inlines this
     * method, so the handle is still treated as a constant.
     */
    private static MethodHandle linked(@Nullable MethodHandle function) {
        return Objects.requireNonNull(function);
    }

    static int open(ScratchMemory scratch, long path, int flags, int mode) {
        try {
            return (int) (long) linked(OPEN).invokeExact(scratch.errno, path, (long) flags, (long) mode, 0L, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    static int close(ScratchMemory scratch, int fd) {
        try {
            return (int) (long) linked(CLOSE).invokeExact(scratch.errno, (long) fd, 0L, 0L, 0L, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    static long pread(ScratchMemory scratch, int fd, long address, long bytes, long offset) {
        try {
            return (long) linked(PREAD).invokeExact(scratch.errno, (long) fd, address, bytes, offset, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    /**
     * Reads only data that is in the page cache. Fails with EAGAIN if none is cached, and with a different errno if the
     * file system does not support {@code RWF_NOWAIT}.
     */
    static long preadNow(ScratchMemory scratch, int fd, long address, long bytes, long offset) {
        scratch.vector(0, address, bytes);
        try {
            return (long) linked(PREADV2)
                    .invokeExact(scratch.errno, (long) fd, scratch.vectorAddress(), 1L, offset, RWF_NOWAIT);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    /** Copies bytes from a file to a socket. */
    static long sendfile(ScratchMemory scratch, int socket, int fd, long offset, long bytes) {
        // The call takes a pointer to the offset, so borrow the scratch iovec to hold it.
        scratch.vector(0, offset, 0);
        try {
            return (long) linked(SENDFILE)
                    .invokeExact(scratch.errno, (long) socket, (long) fd, scratch.vectorAddress(), bytes, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    static long pwrite(ScratchMemory scratch, int fd, long address, long bytes, long offset) {
        try {
            return (long) linked(PWRITE).invokeExact(scratch.errno, (long) fd, address, bytes, offset, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    /** Writes the first {@code count} entries of the scratch iovec. */
    static long pwritev(ScratchMemory scratch, int fd, int count, long offset) {
        try {
            return (long) linked(PWRITEV)
                    .invokeExact(scratch.errno, (long) fd, scratch.vectorAddress(), (long) count, offset, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    static long size(ScratchMemory scratch, int fd) {
        try {
            return (long) linked(LSEEK).invokeExact(scratch.errno, (long) fd, 0L, SEEK_END, 0L, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    static int ftruncate(ScratchMemory scratch, int fd, long size) {
        try {
            return (int) (long) linked(FTRUNCATE).invokeExact(scratch.errno, (long) fd, size, 0L, 0L, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    static int fdatasync(ScratchMemory scratch, int fd) {
        try {
            return (int) (long) linked(FDATASYNC).invokeExact(scratch.errno, (long) fd, 0L, 0L, 0L, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    static int fsync(ScratchMemory scratch, int fd) {
        try {
            return (int) (long) linked(FSYNC).invokeExact(scratch.errno, (long) fd, 0L, 0L, 0L, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    /** Preallocates space without changing the length. Succeeds as a no-op if the C library lacks the call. */
    static int reserve(ScratchMemory scratch, int fd, long bytes) {
        if (FALLOCATE == null) return 0;
        try {
            return (int) (long) FALLOCATE.invokeExact(scratch.errno, (long) fd, FALLOC_FL_KEEP_SIZE, 0L, bytes, 0L);
        } catch (Throwable e) {
            throw bug(e);
        }
    }

    // Returns null for a missing function. If a required function is missing, the disk falls back to JDK channels.
    @SuppressWarnings("restricted")
    private static @Nullable MethodHandle link(String name) {
        if (!LINUX) return null;
        try {
            Linker linker = Linker.nativeLinker();
            Optional<MemorySegment> symbol = linker.defaultLookup().find(name);
            return symbol.isEmpty()
                    ? null
                    : linker.downcallHandle(symbol.get(), FIVE_WORDS, Linker.Option.captureCallState("errno"));
        } catch (IllegalCallerException | UnsupportedOperationException | IllegalArgumentException e) {
            return null;
        }
    }

    private static IllegalStateException bug(Throwable cause) {
        if (cause instanceof Error error) throw error;
        return new IllegalStateException(
                "downcall invoked with a signature other than the one it was linked with", cause);
    }
}
