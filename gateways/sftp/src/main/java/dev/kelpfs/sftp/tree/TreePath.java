package dev.kelpfs.sftp.tree;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.util.List;
import java.util.Optional;
import org.apache.sshd.common.file.util.BasePath;
import org.jspecify.annotations.Nullable;

/** A path as the user sees it, with the home directory as {@code /}. */
final class TreePath extends BasePath<TreePath, TreeFileSystem> {
    /** The entry from a listing, cached to avoid an immediate second lookup. */
    private final @Nullable Entry listed;

    TreePath(TreeFileSystem system, @Nullable String root, List<String> names, @Nullable Entry listed) {
        super(system, root, names);
        this.listed = listed;
    }

    @Override
    protected TreePath asT() {
        return this;
    }

    @Override
    public TreePath toRealPath(LinkOption... options) throws IOException {
        TreePath real = toAbsolutePath().normalize();
        getFileSystem().files().attributes(real.entryPath(), true);
        return real;
    }

    @Override
    public URI toUri() {
        return URI.create("sftp:" + toAbsolutePath());
    }

    Optional<Entry> listed() {
        return Optional.ofNullable(listed);
    }

    /** Returns the corresponding filer path. */
    EntryPath entryPath() {
        return getFileSystem().files().at(toAbsolutePath().normalize().toString());
    }

    static EntryPath parse(String text) {
        try {
            return EntryPath.parse(text);
        } catch (EntryPathException e) {
            throw new InvalidPathException(text, String.valueOf(e.getMessage()));
        }
    }
}
