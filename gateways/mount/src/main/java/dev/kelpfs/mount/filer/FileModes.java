package dev.kelpfs.mount.filer;

import dev.kelpfs.entry.EntryMode;

/**
 * Converts between entry modes, which use Go's file type bits, and {@code stat} modes. Mounts store the special bits
 * 07000 in POSIX form and other clients in Go's form; both are read. Stateless.
 *
 * <p>Source: docs/protocol/filer.md, File mode.
 */
public final class FileModes {
    public static final int TYPE = 0170000;
    public static final int PIPE = 0010000;
    public static final int CHARACTER_DEVICE = 0020000;
    public static final int DIRECTORY = 0040000;
    public static final int BLOCK_DEVICE = 0060000;
    public static final int REGULAR = 0100000;
    public static final int SYMLINK = 0120000;
    public static final int SOCKET = 0140000;
    public static final int SETUID = 04000;
    public static final int SETGID = 02000;
    public static final int STICKY = 01000;
    private static final int PERMISSIONS = 07777;

    private FileModes() {}

    public static int ofEntry(int mode) {
        int permissions = mode & PERMISSIONS;
        if ((mode & EntryMode.SETUID) != 0) permissions |= SETUID;
        if ((mode & EntryMode.SETGID) != 0) permissions |= SETGID;
        if ((mode & EntryMode.STICKY) != 0) permissions |= STICKY;
        return kind(mode) | permissions;
    }

    private static int kind(int mode) {
        if ((mode & EntryMode.DIRECTORY) != 0) return DIRECTORY;
        if ((mode & EntryMode.SYMLINK) != 0) return SYMLINK;
        if ((mode & EntryMode.NAMED_PIPE) != 0) return PIPE;
        if ((mode & EntryMode.SOCKET) != 0) return SOCKET;
        if ((mode & EntryMode.CHARACTER_DEVICE) != 0) return CHARACTER_DEVICE;
        if ((mode & EntryMode.DEVICE) != 0) return BLOCK_DEVICE;
        return REGULAR;
    }

    public static int toEntry(int mode) {
        int kind = switch (mode & TYPE) {
            case DIRECTORY -> EntryMode.DIRECTORY;
            case SYMLINK -> EntryMode.SYMLINK;
            case PIPE -> EntryMode.NAMED_PIPE;
            case SOCKET -> EntryMode.SOCKET;
            case CHARACTER_DEVICE -> EntryMode.CHARACTER_DEVICE;
            case BLOCK_DEVICE -> EntryMode.DEVICE;
            default -> 0;
        };
        return kind | (mode & PERMISSIONS);
    }

    /** Clears the setuid and setgid bits, as required when an unprivileged user modifies a file. */
    public static int withoutPrivileges(int mode) {
        int cleared = mode & ~SETUID;
        return (mode & 0010) != 0 ? cleared & ~SETGID : cleared;
    }
}
