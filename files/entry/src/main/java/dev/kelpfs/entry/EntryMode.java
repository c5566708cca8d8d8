package dev.kelpfs.entry;

import dev.kelpfs.wire.filer.Entry;

/**
 * The bits of {@code attributes.file_mode}. The low nine are the permissions; the type and special bits follow Go's
 * file modes rather than POSIX. Source: docs/protocol/filer.md, File mode.
 */
public final class EntryMode {
    public static final int DIRECTORY = 1 << 31;
    public static final int SYMLINK = 1 << 27;
    public static final int DEVICE = 1 << 26;
    public static final int NAMED_PIPE = 1 << 25;
    public static final int SOCKET = 1 << 24;
    public static final int SETUID = 1 << 23;
    public static final int SETGID = 1 << 22;
    public static final int CHARACTER_DEVICE = 1 << 21;
    public static final int STICKY = 1 << 20;
    /** Execute permission for owner, group and others, which makes a directory searchable. */
    public static final int SEARCHABLE = 0111;

    private EntryMode() {}

    /** Returns whether the entry is a directory, based solely on its mode. */
    public static boolean isDirectory(Entry entry) {
        return (entry.getAttributes().getFileMode() & DIRECTORY) != 0;
    }

    /** Returns whether the entry is a file with content, rather than a directory, link or special file. */
    public static boolean isRegular(Entry entry) {
        return kind(entry.getAttributes().getFileMode()) == '-';
    }

    /** Formats a mode like {@code ls -l}, for example {@code drwxr-xr-x}. */
    public static String text(int mode) {
        StringBuilder text = new StringBuilder(10).append(kind(mode));
        for (int bit = 8; bit >= 0; bit--) text.append((mode >> bit & 1) == 0 ? '-' : "xwr".charAt(bit % 3));
        return text.toString();
    }

    private static char kind(int mode) {
        if ((mode & DIRECTORY) != 0) return 'd';
        if ((mode & SYMLINK) != 0) return 'l';
        if ((mode & NAMED_PIPE) != 0) return 'p';
        if ((mode & SOCKET) != 0) return 's';
        if ((mode & DEVICE) != 0) return (mode & CHARACTER_DEVICE) != 0 ? 'c' : 'b';
        return '-';
    }
}
