package dev.kelpfs.sftp.user;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.nio.FilePermissions;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A user's current permissions, looked up on every check so that revoking a key or permission also affects long-running
 * sessions.
 *
 * @param supplier supplies the permissions, or empty if the user no longer exists
 */
record CurrentPermissions(Supplier<Optional<FilePermissions>> supplier) implements FilePermissions {
    @Override
    public FilePermissions snapshot() {
        Optional<FilePermissions> now = supplier.get();
        return new CurrentPermissions(() -> now);
    }

    @Override
    public boolean allow(Use use, EntryPath path) {
        return supplier.get()
                .filter(permissions -> permissions.allow(use, path))
                .isPresent();
    }

    @Override
    public boolean allowTree(Use use, EntryPath path) {
        return supplier.get()
                .filter(permissions -> permissions.allowTree(use, path))
                .isPresent();
    }

    @Override
    public boolean allowNewPath(EntryPath from, EntryPath to) {
        return supplier.get()
                .filter(permissions -> permissions.allowNewPath(from, to))
                .isPresent();
    }

    @Override
    public boolean needsPerFileCheck(EntryPath directory) {
        return supplier.get()
                .filter(permissions -> permissions.needsPerFileCheck(directory))
                .isPresent();
    }
}
