package dev.kelpfs.sftp.tree;

import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.sshd.common.file.util.BaseFileSystem;
import org.jspecify.annotations.Nullable;

/** Adapts a session's files to the {@code java.nio.file} file system interface that the SSH library expects. */
public final class TreeFileSystem extends BaseFileSystem<TreePath> {
    private final SessionFiles files;
    private final Executor threads;
    private volatile boolean isOpen = true;

    /**
     * Creates a file system.
     *
     * @param threads runs work that outlives the session
     */
    public TreeFileSystem(SessionFiles files, Executor threads) {
        super(new TreeProvider());
        this.files = files;
        this.threads = threads;
    }

    public SessionFiles files() {
        return files;
    }

    @Override
    protected TreePath create(@Nullable String root, List<String> names) {
        return new TreePath(this, root, names, null);
    }

    TreePath listed(TreePath directory, Entry entry) {
        TreePath child = directory.resolve(entry.getName());
        List<String> names = new ArrayList<>();
        child.forEach(name -> names.add(name.toString()));
        return new TreePath(this, child.isAbsolute() ? "/" : null, names, entry);
    }

    /** Returns all attributes, keyed by the SSH library's names. */
    public static NavigableMap<String, Object> attributes(Path path, LinkOption... options) throws IOException {
        return TreeProvider.attributes(path, TreeProvider.follows(options)).byName();
    }

    /** Ends the session. Files that the client left open are treated as interrupted uploads. */
    @Override
    public void close() {
        isOpen = false;
        files.end(threads);
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Set.of("basic", "posix", "owner");
    }

    /** A user or group identified by number, which is all that the filer stores. */
    record NumberedPrincipal(int number) implements GroupPrincipal {
        @Override
        public String getName() {
            return Integer.toString(number);
        }

        @Override
        public String toString() {
            return getName();
        }
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        return new UserPrincipalLookupService() {
            @Override
            public UserPrincipal lookupPrincipalByName(String name) throws IOException {
                return lookupPrincipalByGroupName(name);
            }

            @Override
            public GroupPrincipal lookupPrincipalByGroupName(String name) throws IOException {
                try {
                    return new NumberedPrincipal(Integer.parseUnsignedInt(name));
                } catch (NumberFormatException e) {
                    throw new FileSystemException(name, null, "owners must be numeric IDs");
                }
            }
        };
    }
}
