package dev.kelpfs.nio;

import dev.kelpfs.entry.EntryPath;

/** A user's permissions on filer files. */
public interface FilePermissions {
    /** A file operation. */
    enum Use {
        /** Check that a file exists and read its attributes. */
        SEE,
        LIST,
        READ,
        WRITE,
        MAKE_DIRECTORY,
        DELETE
    }

    boolean allow(Use use, EntryPath path);

    /**
     * Like {@link #allow}, but for a whole directory tree. If {@link #needsPerFileCheck} returns true, each file must
     * still be checked individually.
     */
    default boolean allowTree(Use use, EntryPath path) {
        return allow(use, path);
    }

    /**
     * Returns whether a file may be moved or linked to a new path. This prevents users from gaining read access by
     * moving an unreadable file to a readable location.
     */
    default boolean allowNewPath(EntryPath from, EntryPath to) {
        return !allow(Use.READ, to) || allowTree(Use.READ, from);
    }

    /** Returns whether policies can give files in the same directory different permissions. */
    default boolean needsPerFileCheck(EntryPath directory) {
        return false;
    }
}
