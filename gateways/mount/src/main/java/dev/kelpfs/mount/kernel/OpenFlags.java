package dev.kelpfs.mount.kernel;

/** Flags in requests and responses for open files. See {@code linux/fuse.h} and {@code asm-generic/fcntl.h}. */
public final class OpenFlags {
    /** Mask for the access mode in an application's open flags. */
    public static final int ACCESS_MODE = 3;

    public static final int EXCLUSIVE = 0200;
    public static final int TRUNCATE = 01000;
    public static final int APPEND = 02000;

    /** Response flag: the kernel's cached content is still valid. */
    public static final int KEEP_CACHE = 2;
    /** Response flag: the kernel may cache the directory listing. */
    public static final int CACHE_DIRECTORY = 8;

    /** Write or truncate flag: clear the setuid and setgid bits. */
    public static final int KILL_PRIVILEGES_BY_WRITE = 4;

    public static final int KILL_PRIVILEGES_BY_OPEN = 1;

    /** Release flag: the file holds a whole-file lock. */
    public static final int FREES_LOCK = 2;

    private OpenFlags() {}
}
