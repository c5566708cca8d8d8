package dev.kelpfs.sftp.tree;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.open.OpenFile;
import dev.kelpfs.sftp.tree.SymbolicLinks.ResolvedPath;
import dev.kelpfs.sftp.user.FilePermissions;
import dev.kelpfs.sftp.user.FilePermissions.Use;
import dev.kelpfs.sftp.user.SftpUser;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * A user's view of the files in one session, subject to the user's permissions. Writes are visible to the session
 * immediately, and to other clients on close. Thread-safe.
 */
public final class SessionFiles {
    private static final int FILE_MODE = 0644;
    private static final int DIRECTORY_MODE = 0755;
    private static final int HARD_LINK_BYTES = 17;
    private static final int HOME_MODE = 0700;
    private static final int PERMISSIONS = 07777;

    private final FileTree files;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final SftpUser user;
    private final FileHandles open;
    private final SymbolicLinks links;

    public SessionFiles(FileTree files, InstantSource clock, RandomGenerator random, SftpUser user) {
        this.random = random;
        this.files = files;
        this.clock = clock;
        this.user = user;
        this.open = new FileHandles(files);
        this.links = new SymbolicLinks(user.home(), this::find);
    }

    /** Creates the user's home directory with owner-only permissions if it does not exist. */
    public void ensureHome() throws IOException {
        EntryPath home = user.home();
        if (home.isRoot() || files.find(home).isPresent()) return;
        Entry directory = Entry.newBuilder()
                .setName(home.name())
                .setIsDirectory(true)
                .setAttributes(newAttributes(EntryMode.DIRECTORY | HOME_MODE))
                .build();
        files.change(List.of(home), changes -> {
            if (changes.find(home).isEmpty()) changes.put(home, directory);
            return home;
        });
    }

    /**
     * Converts a user-visible path to a filer path.
     *
     * @param path the path as the user sees it
     */
    EntryPath at(String path) {
        if (path.equals("/")) return user.home();
        return TreePath.parse(user.home().isRoot() ? path : user.home() + path);
    }

    private Optional<Entry> find(EntryPath path) throws IOException {
        Optional<Entry> written = open.find(path);
        return written.isPresent() ? written : files.find(path);
    }

    private void require(Use use, EntryPath path) throws AccessDeniedException {
        if (!user.permissions().allow(use, path)) throw denied(path);
    }

    private void requireNewPath(EntryPath from, EntryPath to) throws AccessDeniedException {
        if (!user.permissions().allowNewPath(from, to)) throw denied(from);
    }

    /** Checks that every file under a directory may be moved. */
    private void requireMovable(EntryPath from, EntryPath to) throws IOException {
        List<Entry> children = new ArrayList<>();
        files.list(from, NameRange.ALL, children::add);
        for (Entry child : children) {
            EntryPath at = from.child(child.getName());
            if (EntryMode.isDirectory(child)) {
                requireMovable(at, to.child(child.getName()));
            } else {
                require(Use.DELETE, at);
                require(Use.WRITE, to.child(child.getName()));
                requireNewPath(at, to.child(child.getName()));
            }
        }
    }

    private AccessDeniedException denied(EntryPath path) {
        return new AccessDeniedException(userPath(path), null, "permission denied for " + user.name());
    }

    private String userPath(EntryPath path) {
        if (user.home().isRoot() || !path.isBelow(user.home())) return path.equals(user.home()) ? "/" : path.toString();
        return path.toString().substring(user.home().toString().length());
    }

    /**
     * Returns the entry at a path.
     *
     * @throws NoSuchFileException if it does not exist
     */
    Entry attributes(EntryPath path, boolean followsLinks) throws IOException {
        ResolvedPath resolved = links.resolve(path, followsLinks);
        require(Use.SEE, resolved.path());
        return resolved.entry().orElseThrow(() -> new NoSuchFileException(userPath(path)));
    }

    String linkTarget(EntryPath path) throws IOException {
        Entry entry = attributes(path, false);
        if (SymbolicLinks.isLink(entry)) return entry.getAttributes().getSymlinkTarget();
        throw new FileSystemException(userPath(path), null, "not a symbolic link");
    }

    List<Entry> list(EntryPath path) throws IOException {
        ResolvedPath resolved = links.resolve(path, true);
        EntryPath directory = resolved.path();
        require(Use.LIST, directory);
        Entry found = resolved.entry().orElseThrow(() -> new NoSuchFileException(userPath(path)));
        if (!EntryMode.isDirectory(found)) throw new FileSystemException(userPath(path), null, "not a directory");
        List<Entry> entries = new ArrayList<>();
        FilePermissions permissions = user.permissions().snapshot();
        files.list(directory, NameRange.ALL, entry -> {
            if (permissions.allow(Use.SEE, directory.child(entry.getName()))) entries.add(entry);
            return true;
        });
        return open.addTo(directory, entries);
    }

    /**
     * Opens a file for a client.
     *
     * @param mode the permissions for a new file; -1 for the default
     */
    TreeChannel open(EntryPath path, Set<? extends OpenOption> options, int mode) throws IOException {
        ResolvedPath resolved = links.resolve(path, true);
        EntryPath at = resolved.path();
        boolean writes = options.contains(StandardOpenOption.WRITE) || options.contains(StandardOpenOption.APPEND);
        require(writes ? Use.WRITE : Use.READ, at);
        // Some clients open uploads as read-write. Give write-only users a write-only handle instead of denying the
        // open.
        boolean reads = !writes
                || (options.contains(StandardOpenOption.READ)
                        && user.permissions().allow(Use.READ, at));
        boolean isExclusive = options.contains(StandardOpenOption.CREATE_NEW);
        Optional<Entry> found = resolved.entry();
        if (found.isPresent() && isExclusive) throw new FileAlreadyExistsException(userPath(path));
        if (found.isEmpty() && !isExclusive && !options.contains(StandardOpenOption.CREATE))
            throw new NoSuchFileException(userPath(path));
        if (found.filter(EntryMode::isDirectory).isPresent())
            throw new FileSystemException(userPath(path), null, "is a directory");
        if (found.filter(EntryContent::isEncryptedByGateway).isPresent()) {
            throw new AccessDeniedException(
                    userPath(path), null, "encrypted by the S3 gateway and only readable through S3");
        }
        requireDirectory(resolved);
        FuseAttributes attributes =
                newAttributes(mode < 0 ? FILE_MODE : mode & PERMISSIONS).build();
        // Reserve the name immediately, as an exclusive create requires.
        if (isExclusive)
            found = Optional.of(put(
                    at,
                    Entry.newBuilder()
                            .setName(at.name())
                            .setAttributes(attributes)
                            .build(),
                    true));
        Optional<Entry> entry = found;
        FileHandles.Handle handle = open.open(
                at,
                writes,
                () -> entry.isPresent()
                        ? OpenFile.existing(files, clock, at, entry.get())
                        : OpenFile.create(files, clock, at, attributes));
        if (isExclusive) handle.reserve();
        try {
            if (writes && (isExclusive || options.contains(StandardOpenOption.TRUNCATE_EXISTING)))
                handle.file().truncate(0);
        } catch (IOException | RuntimeException e) {
            handle.close(false);
            throw e;
        }
        return new TreeChannel(handle, reads, writes, options.contains(StandardOpenOption.APPEND));
    }

    private void requireDirectory(ResolvedPath resolved) throws NoSuchFileException {
        if (!resolved.hasDirectory())
            throw new NoSuchFileException(userPath(resolved.path().parent()));
    }

    private FuseAttributes.Builder newAttributes(int mode) {
        Instant now = clock.instant();
        return FuseAttributes.newBuilder()
                .setFileMode(mode)
                .setUid(user.uid())
                .setGid(user.gid())
                .setMtime(now.getEpochSecond())
                .setMtimeNs(now.getNano())
                .setCrtime(now.getEpochSecond())
                .setCtime(now.getEpochSecond())
                .setCtimeNs(now.getNano());
    }

    private Entry put(EntryPath path, Entry entry, boolean isFile) throws IOException {
        return translated(
                path,
                () -> files.change(List.of(path), changes -> {
                    if (changes.find(path).isPresent()) throw new FileAlreadyExistsException(userPath(path));
                    if (isFile || !path.isRoot()) changes.put(path, entry);
                    return entry;
                }));
    }

    void createDirectory(EntryPath path, int mode) throws IOException {
        ResolvedPath resolved = links.resolve(path, false);
        EntryPath at = resolved.path();
        require(Use.MAKE_DIRECTORY, at);
        requireDirectory(resolved);
        int bits = EntryMode.DIRECTORY | (mode < 0 ? DIRECTORY_MODE : mode & PERMISSIONS);
        put(
                at,
                Entry.newBuilder()
                        .setName(at.name())
                        .setIsDirectory(true)
                        .setAttributes(newAttributes(bits))
                        .build(),
                false);
    }

    void createSymlink(EntryPath path, String target) throws IOException {
        ResolvedPath resolved = links.resolve(path, false);
        EntryPath at = resolved.path();
        require(Use.WRITE, at);
        requireDirectory(resolved);
        put(
                at,
                Entry.newBuilder()
                        .setName(at.name())
                        .setAttributes(newAttributes(EntryMode.SYMLINK | 0777).setSymlinkTarget(target))
                        .build(),
                true);
    }

    /** Creates a hard link. */
    void createHardLink(EntryPath path, EntryPath existing) throws IOException {
        ResolvedPath resolved = links.resolve(path, false);
        EntryPath at = resolved.path();
        EntryPath source = links.resolve(existing, false).path();
        require(Use.WRITE, at);
        require(Use.WRITE, source);
        requireNewPath(source, at);
        requireDirectory(resolved);
        open.commitBelow(source);
        byte[] id = new byte[HARD_LINK_BYTES];
        random.nextBytes(id);
        id[HARD_LINK_BYTES - 1] = 1;
        translated(
                at,
                () -> files.change(List.of(source, at), changes -> {
                    Entry entry = changes.find(source).orElseThrow(() -> new NoSuchFileException(userPath(existing)));
                    if (EntryMode.isDirectory(entry))
                        throw new FileSystemException(userPath(existing), null, "is a directory");
                    if (changes.find(at).isPresent()) throw new FileAlreadyExistsException(userPath(path));
                    Entry.Builder linked =
                            entry.toBuilder().setHardLinkCounter(Math.max(1, entry.getHardLinkCounter()) + 1);
                    if (entry.getHardLinkId().isEmpty()) linked.setHardLinkId(ByteString.copyFrom(id));
                    changes.put(source, linked.build());
                    changes.put(at, linked.setName(at.name()).build());
                    return at;
                }));
    }

    void delete(EntryPath path) throws IOException {
        ResolvedPath resolved = links.resolve(path, false);
        EntryPath at = resolved.path();
        require(Use.DELETE, at);
        Entry entry = resolved.entry().orElseThrow(() -> new NoSuchFileException(userPath(path)));
        if (EntryMode.isDirectory(entry) && open.hasChangedBelow(at))
            throw new DirectoryNotEmptyException(userPath(path));
        open.delete(
                at,
                () -> translated(
                        at,
                        () -> files.change(List.of(at), changes -> {
                            if (EntryMode.isDirectory(entry) && !changes.isEmpty(at))
                                throw new DirectoryNotEmptyException(userPath(path));
                            changes.delete(at);
                            return at;
                        })));
    }

    void rename(EntryPath path, EntryPath newPath, boolean replaces) throws IOException {
        ResolvedPath source = links.resolve(path, false);
        ResolvedPath target = links.resolve(newPath, false);
        EntryPath from = source.path();
        EntryPath to = target.path();
        if (!user.permissions().allowTree(Use.DELETE, from)) throw denied(from);
        require(Use.WRITE, to);
        requireNewPath(from, to);
        if (source.entry().filter(EntryMode::isDirectory).isPresent()) {
            if (!user.permissions().allowTree(Use.WRITE, to)) throw denied(to);
            if (user.permissions().needsPerFileCheck(from) || user.permissions().needsPerFileCheck(to))
                requireMovable(from, to);
        }
        if (from.equals(to)) return;
        if (source.entry().isEmpty()) throw new NoSuchFileException(userPath(path));
        if (!replaces && target.entry().isPresent()) throw new FileAlreadyExistsException(userPath(newPath));
        requireDirectory(target);
        // Commit first: clients may send a rename before the close of the file that they just wrote.
        open.commitBelow(from);
        open.move(
                from,
                to,
                () -> translated(to, () -> {
                    files.rename(from, to);
                    return to;
                }));
    }

    /** Changes attributes such as the mode and timestamps. */
    void change(EntryPath path, boolean followsLinks, UnaryOperator<FuseAttributes.Builder> change) throws IOException {
        EntryPath at = links.resolve(path, followsLinks).path();
        require(Use.WRITE, at);
        if (open.change(at, change)) return;
        translated(
                at,
                () -> files.change(List.of(at), changes -> {
                    Entry entry = changes.find(at).orElseThrow(() -> new NoSuchFileException(userPath(path)));
                    changes.put(
                            at,
                            entry.toBuilder()
                                    .setAttributes(change.apply(entry.getAttributes().toBuilder()))
                                    .build());
                    return at;
                }));
    }

    void truncate(EntryPath path, long bytes) throws IOException {
        try (TreeChannel channel = open(path, Set.of(StandardOpenOption.WRITE), -1)) {
            channel.resize(bytes);
        }
    }

    /**
     * Ends the session. Files that the client left open are treated as interrupted uploads.
     *
     * @param threads the executor that saves partial uploads; needed because the SSH library interrupts the session's
     *     own thread
     */
    public void end(Executor threads) {
        if (open.interrupt()) threads.execute(open::close);
    }

    /** An operation that the filer may reject. */
    @FunctionalInterface
    private interface Work<T> {
        T run() throws IOException;
    }

    private <T> T translated(EntryPath path, Work<T> work) throws IOException {
        try {
            return work.run();
        } catch (FilerException e) {
            throw SftpErrors.translate(userPath(path), e);
        }
    }
}
