package dev.kelpfs.mount.kernel;

/**
 * Negotiates the protocol version and features with the kernel. See {@code struct fuse_init_in} and
 * {@code struct fuse_init_out}.
 */
final class Handshake {
    private static final int MAJOR = 7;
    private static final int MINOR = 38;
    private static final int ASYNC_READ = 1;
    private static final int POSIX_LOCKS = 1 << 1;
    private static final int FLOCK_LOCKS = 1 << 10;
    private static final int BIG_WRITES = 1 << 5;
    private static final int DO_READDIRPLUS = 1 << 13;
    private static final int READDIRPLUS_AUTO = 1 << 14;
    private static final int ASYNC_DIRECT = 1 << 15;
    private static final int PARALLEL_DIRECTORIES = 1 << 18;
    private static final int MAX_PAGES = 1 << 22;
    private static final int CACHES_SYMLINKS = 1 << 23;
    /** Capability flag: the kernel drops cached content only on explicit invalidation or when a file is reopened. */
    private static final int EXPLICIT_INVALIDATION = 1 << 25;

    private static final int KILLS_PRIVILEGES = 1 << 28;
    /**
     * The capabilities to request. Atomic truncate-on-open is omitted because it would truncate a running executable
     * before the kernel rejects the open, crashing that process.
     */
    private static final int REQUESTED_FLAGS = ASYNC_READ
            | POSIX_LOCKS
            | FLOCK_LOCKS
            | BIG_WRITES
            | DO_READDIRPLUS
            | READDIRPLUS_AUTO
            | ASYNC_DIRECT
            | PARALLEL_DIRECTORIES
            | MAX_PAGES
            | CACHES_SYMLINKS
            | EXPLICIT_INVALIDATION
            | KILLS_PRIVILEGES;

    private static final int MAX_BACKGROUND = 128;
    private static final int CONGESTION_THRESHOLD = 96;
    private static final int PAGE_BYTES = 4096;
    private static final int UNUSED_WORDS = 8;

    private static final int INIT_EXT = 1 << 30;
    /** Capability flag (bit 7 of the extended flags): the kernel can resend pending requests. */
    private static final int HAS_RESEND = 1 << 7;

    private Handshake() {}

    /** Returns whether another process can take over the connection. */
    static boolean canResume(FuseRequest init) {
        return (init.intAt(12) & INIT_EXT) != 0 && (init.intAt(16) & HAS_RESEND) != 0;
    }

    static void respond(FuseRequest init, FuseResponse response) {
        int minor = Math.min(MINOR, init.intAt(4));
        response.putInt(MAJOR)
                .putInt(minor)
                .putInt(KernelConnection.MAX_DATA_BYTES)
                .putInt(init.intAt(12) & REQUESTED_FLAGS);
        response.putInt(CONGESTION_THRESHOLD << 16 | MAX_BACKGROUND).putInt(KernelConnection.MAX_DATA_BYTES);
        // Timestamp granularity is one nanosecond.
        response.putInt(1).putInt(KernelConnection.MAX_DATA_BYTES / PAGE_BYTES);
        for (int i = 0; i < UNUSED_WORDS; i++) response.putInt(0);
    }
}
