package dev.kelpfs.sftp.user;

import dev.kelpfs.entry.EntryPath;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A user's current permissions, looked up on every check. A session can last for days, and a revoked key or permission
 * must take effect before it ends.
 *
 * @param now supplies the permissions, or empty if the user no longer exists
 */
record CurrentRights(Supplier<Optional<FileRights>> now) implements FileRights {
    @Override
    public boolean allow(Use use, EntryPath path) {
        return now.get().filter(rights -> rights.allow(use, path)).isPresent();
    }

    @Override
    public boolean allowTree(Use use, EntryPath path) {
        return now.get().filter(rights -> rights.allowTree(use, path)).isPresent();
    }

    @Override
    public boolean allowNewPath(EntryPath from, EntryPath to) {
        return now.get().filter(rights -> rights.allowNewPath(from, to)).isPresent();
    }

    @Override
    public boolean isByFile(EntryPath directory) {
        return now.get().filter(rights -> rights.isByFile(directory)).isPresent();
    }
}
