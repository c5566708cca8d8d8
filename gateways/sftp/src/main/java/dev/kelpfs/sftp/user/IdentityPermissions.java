package dev.kelpfs.sftp.user;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.identity.FileAccess;
import dev.kelpfs.nio.FilePermissions;

/** The permissions of an S3 gateway identity. Immutable. */
record IdentityPermissions(FileAccess access, FileAccess.Caller caller) implements FilePermissions {
    @Override
    public boolean allow(Use use, EntryPath path) {
        return switch (use) {
            case SEE, LIST -> access.isVisible(caller, path);
            case READ -> access.allows(caller, FileAccess.Use.READ, path);
            case WRITE -> access.allows(caller, FileAccess.Use.WRITE, path);
            case MAKE_DIRECTORY -> access.allows(caller, FileAccess.Use.MAKE_DIRECTORY, path);
            case DELETE -> access.allowsTree(caller, FileAccess.Use.DELETE, path);
        };
    }

    @Override
    public boolean allowTree(Use use, EntryPath path) {
        return allow(use, path)
                && (SecretDirectories.below(path).isEmpty() || caller.identity().isAdministrator());
    }

    /**
     * Also requires permission to create a directory, because anything moved into the buckets directory becomes a
     * bucket.
     */
    @Override
    public boolean allowNewPath(EntryPath from, EntryPath to) {
        return allow(Use.MAKE_DIRECTORY, to) && FilePermissions.super.allowNewPath(from, to);
    }

    @Override
    public boolean needsPerFileCheck(EntryPath directory) {
        return access.needsPerFileCheck(caller, directory);
    }
}
