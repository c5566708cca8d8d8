package dev.kelpfs.nio;

import dev.kelpfs.entry.EntryPath;

/**
 * The user of a file system.
 *
 * @param home the filer directory that the user sees as {@code /}
 * @param uid the owner of the files that the user creates
 * @param gid the group of those files
 */
public record FileUser(String name, EntryPath home, int uid, int gid, FilePermissions permissions) {
    /** An application, which sees the whole tree and is restricted only by the filer. */
    static final FileUser APPLICATION = new FileUser("application", EntryPath.ROOT, 0, 0, (use, path) -> true);
}
