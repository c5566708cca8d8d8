package dev.kelpfs.sftp.user;

import dev.kelpfs.entry.EntryPath;

/**
 * An authenticated user.
 *
 * @param home the filer directory that the user sees as {@code /}
 * @param uid the owner of the files that the user creates
 * @param gid the group of those files
 */
public record SftpUser(String name, EntryPath home, int uid, int gid, FilePermissions permissions) {}
