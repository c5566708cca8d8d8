package dev.kelpfs.nio;

import dev.kelpfs.entry.EntryPath;
import java.util.function.Supplier;

/**
 * The user of a file system.
 *
 * @param home the filer directory that the user sees as {@code /}
 * @param uid the owner of the files that the user creates
 * @param gid the group of those files
 * @param current looks up the permissions for every check, so that revoking them also affects open sessions
 */
public record FileUser(String name, EntryPath home, int uid, int gid, Supplier<FilePermissions> current) {
    /** An application, which sees the whole tree and is restricted only by the filer. */
    static final FileUser APPLICATION = new FileUser("application", EntryPath.ROOT, 0, 0, () -> (use, path) -> true);

    /** Returns the permissions as of now. */
    public FilePermissions permissions() {
        return current.get();
    }
}
