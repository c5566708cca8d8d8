package dev.kelpfs.nio;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Reason;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.fs.EncryptedContentException;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.fs.FileApi.Created;
import dev.kelpfs.fs.WholeFiles;
import dev.kelpfs.nio.FilePermissions.Use;
import dev.kelpfs.nio.OpenFiles.Shared;
import dev.kelpfs.nio.SymbolicLinks.ResolvedPath;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * One user's file operations: follows symbolic links, checks permissions, shows the session's uncommitted writes, and
 * throws {@code java.nio.file} exceptions with the paths that the user sees. Thread-safe.
 */
final class FileSession {
    private static final int HOME_MODE = 0700;

    private final FileApi files;
    private final FileUser user;
    private final OpenFiles open;
    private final RandomGenerator random;
    private final SymbolicLinks links;

    FileSession(FileApi files, FileUser user, OpenFiles open, RandomGenerator random) {
        this.files = files;
        this.user = user;
        this.open = open;
        this.random = random;
        this.links = new SymbolicLinks(user.home(), path -> {
            Optional<Entry> changed = open.findChanged(path);
            return changed.isPresent() ? changed : files.find(path);
        });
    }

    /** Returns whether this session is a file transfer; see {@link KelpFileSystem#forTransfers}. */
    boolean isTransfer() {
        return open.isTransfer;
    }

    /** Creates the user's home directory with owner-only permissions if it does not exist. */
    void ensureHome() throws IOException {
        EntryPath home = user.home();
        if (home.isRoot() || files.find(home).isPresent()) return;
        files.change(List.of(home), changes -> {
            if (changes.find(home).isEmpty())
                changes.put(home, newEntry(EntryMode.DIRECTORY | HOME_MODE).build());
            return home;
        });
    }

    /** Converts an absolute, normalized path as the user sees it to a filer path. */
    EntryPath at(String path) {
        try {
            return EntryPath.parse(user.home().isRoot() ? path : user.home() + path);
        } catch (EntryPathException e) {
            throw new InvalidPathException(path, e.isTooLong() ? "file name too long" : "invalid file name");
        }
    }

    private String userPath(EntryPath path) {
        if (user.home().isRoot() || !path.isBelow(user.home())) return path.equals(user.home()) ? "/" : path.toString();
        return path.toString().substring(user.home().toString().length());
    }

    private void require(Use use, EntryPath path) throws AccessDeniedException {
        if (!user.permissions().allow(use, path)) throw denied(path);
    }

    private void requireNewPath(EntryPath from, EntryPath to) throws AccessDeniedException {
        if (!user.permissions().allowNewPath(from, to)) throw denied(from);
    }

    /** Checks that every file under a directory may be moved. */
    private void requireMovable(EntryPath from, EntryPath to) throws IOException {
        for (Listing children = files.list(from); children.hasNext(); ) {
            Entry child = children.next();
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

    /** Resolves a path on which the user must have a permission. */
    private ResolvedPath resolve(Use use, EntryPath path, boolean followsLinks) throws IOException {
        ResolvedPath resolved = links.resolve(path, followsLinks);
        require(use, resolved.path());
        return resolved;
    }

    private Entry existing(ResolvedPath resolved) throws NoSuchFileException {
        return resolved.entry().orElseThrow(() -> new NoSuchFileException(userPath(resolved.path())));
    }

    private void requireDirectory(ResolvedPath resolved) throws NoSuchFileException {
        if (!resolved.hasDirectory())
            throw new NoSuchFileException(userPath(resolved.path().parent()));
    }

    Optional<Entry> find(EntryPath path) throws IOException {
        return resolve(Use.SEE, path, false).entry();
    }

    Entry attributes(EntryPath path, boolean followsLinks) throws IOException {
        return existing(resolve(Use.SEE, path, followsLinks));
    }

    /** Returns the path of an existing entry without links, as the user sees it. */
    String realPath(EntryPath path, boolean followsLinks) throws IOException {
        ResolvedPath resolved = resolve(Use.SEE, path, followsLinks);
        existing(resolved);
        return userPath(resolved.path());
    }

    /** The entries of a directory. */
    @FunctionalInterface
    interface Contents {
        Optional<Entry> next() throws IOException;
    }

    Contents list(EntryPath path) throws IOException {
        ResolvedPath resolved = resolve(Use.LIST, path, true);
        EntryPath directory = resolved.path();
        if (!EntryMode.isDirectory(existing(resolved))) throw new NotDirectoryException(userPath(path));
        NavigableMap<String, Entry> changed = new TreeMap<>();
        for (Shared shared : open.within(directory)) {
            String name = shared.path().name();
            if (shared.path().isIn(directory) && shared.file.hasChanges())
                changed.put(name, shared.attributes().toBuilder().setName(name).build());
        }
        FilePermissions permissions = user.permissions();
        Listing stored = files.list(directory);
        return () -> {
            while (stored.hasNext()) {
                Entry entry = stored.next();
                Entry newer = changed.remove(entry.getName());
                if (permissions.allow(Use.SEE, directory.child(entry.getName())))
                    return Optional.of(newer == null ? entry : newer);
            }
            return Optional.ofNullable(changed.pollFirstEntry()).map(each -> each.getValue());
        };
    }

    /**
     * Opens a file, or for an application also a directory, which it can sync.
     *
     * @param mode the permissions for a new file; -1 for the default
     */
    KelpFileChannel open(EntryPath path, Set<? extends OpenOption> options, int mode) throws IOException {
        boolean writes = options.contains(WRITE) || options.contains(APPEND);
        boolean isExclusive = writes && options.contains(CREATE_NEW);
        boolean truncates = writes && options.contains(TRUNCATE_EXISTING);
        // The stored entry, because the session's own has no data.
        ResolvedPath resolved = new SymbolicLinks(user.home(), files::find).resolve(path, !isExclusive);
        EntryPath at = resolved.path();
        require(writes ? Use.WRITE : Use.READ, at);
        // Some clients open uploads as read-write. Give write-only users a write-only channel instead of denying them.
        boolean reads = !writes || (options.contains(READ) && user.permissions().allow(Use.READ, at));
        Optional<Entry> found = resolved.entry().or(() -> open.findChanged(at).filter(entry -> isTransfer()));
        if (found.isPresent() && isExclusive) throw new FileAlreadyExistsException(userPath(path));
        if (found.isEmpty() && !isExclusive && !(writes && options.contains(CREATE)))
            throw new NoSuchFileException(userPath(path));
        requireDirectory(resolved);
        Entry blank = newEntry(mode >= 0 ? mode : isTransfer() ? 0644 : 0660).build();
        // An upload does not exist before it is complete, unless it must reserve its name.
        Entry entry =
                found.isPresent() ? found.get() : isTransfer() && !isExclusive ? blank : create(at, blank, isExclusive);
        if (EntryMode.isDirectory(entry) && (writes || isTransfer()))
            throw new FileSystemException(userPath(path), null, "is a directory");
        boolean isDropped = truncates && EntryContent.isRemoteOnly(entry);
        Entry readable = isDropped ? entry : translated(at, () -> files.readable(at, entry));
        Shared shared = open.open(at, readable, writes);
        KelpFileChannel channel = new KelpFileChannel(this, open, shared, reads, writes, options);
        try {
            synchronized (shared) {
                if (!isDropped && !shared.file.stored().equals(readable)) shared.refresh();
                shared.isReserved |= isExclusive;
                if (isTransfer() && (truncates || found.isEmpty())) {
                    // Another client may create the file first, and only a truncation may erase its data.
                    if (truncates || isExclusive) shared.file.replace(blank.getAttributes());
                    else shared.file.createIfMissing(blank.getAttributes());
                    shared.changedBy(channel);
                } else if (truncates && shared.file.size() > 0) truncate(shared, channel);
            }
        } catch (IOException | RuntimeException e) {
            channel.abort();
            channel.close();
            throw e;
        }
        return channel;
    }

    /** Empties a file that is being opened. If that fails, closing the channel must not empty it after all. */
    private static void truncate(Shared shared, KelpFileChannel channel) throws IOException {
        try {
            channel.setAttribute("size", 0);
        } catch (IOException e) {
            shared.discard(e);
            throw e;
        }
    }

    private Entry.Builder newEntry(int mode) {
        Entry.Builder entry = NewEntries.of(mode, open.writes.clock().instant());
        // The filer would derive the same inode for a file that has this path within the same second.
        entry.getAttributesBuilder().setUid(user.uid()).setGid(user.gid()).setInode(random.nextLong(2, Long.MAX_VALUE));
        return entry;
    }

    /** Creates an entry, or returns the one that another client has just created. */
    private Entry create(EntryPath path, Entry entry, boolean isExclusive) throws IOException {
        return translated(path, () -> {
            Created created = files.create(path, entry);
            if (created.isNew()) return created.entry();
            if (isExclusive) throw new FileAlreadyExistsException(userPath(path));
            return files.find(path).orElseThrow(() -> FileApi.notFound(path));
        });
    }

    /**
     * Creates a directory, symbolic link or special file.
     *
     * @param mode the file mode with its type bit
     * @param target a link's target; otherwise empty
     */
    void create(EntryPath path, int mode, String target) throws IOException {
        Entry.Builder entry = newEntry(mode);
        entry.getAttributesBuilder().setSymlinkTarget(target);
        ResolvedPath resolved = resolve(entry.getIsDirectory() ? Use.MAKE_DIRECTORY : Use.WRITE, path, false);
        if (resolved.entry().isPresent()) throw new FileAlreadyExistsException(userPath(path));
        requireDirectory(resolved);
        create(resolved.path(), entry.build(), true);
    }

    void createHardLink(EntryPath path, EntryPath existing) throws IOException {
        ResolvedPath resolved = resolve(Use.WRITE, path, false);
        EntryPath source = resolve(Use.WRITE, existing, false).path();
        requireNewPath(source, resolved.path());
        requireDirectory(resolved);
        translated(path, () -> {
            open.commitWithin(source);
            return files.link(
                    source, resolved.path(), random, open.writes.clock().instant());
        });
    }

    /** Copies a file, possibly to another filer. The copy appears atomically, and a replaced file remains until then. */
    void copy(EntryPath path, FileSession target, EntryPath newPath, boolean replaces) throws IOException {
        ResolvedPath copy = target.resolve(Use.WRITE, newPath, false);
        EntryPath to = copy.path();
        target.requireDirectory(copy);
        try (KelpFileChannel source = open(path, Set.of(READ), -1)) {
            FuseAttributes attributes = attributes(path, true).getAttributes();
            Entry.Builder entry = target.newEntry(attributes.getFileMode());
            entry.getAttributesBuilder().setMime(attributes.getMime());
            WriteSpec spec = WriteSpec.of(attributes.getMime(), -1);
            target.translated(
                    to,
                    () -> WholeFiles.write(target.files, to, Channels.newInputStream(source), spec, replaced -> {
                        if (!replaces && replaced.isPresent())
                            throw new FilerException(Reason.ALREADY_EXISTS, to + " already exists");
                        return entry.clone();
                    }));
        }
    }

    void delete(EntryPath path) throws IOException {
        ResolvedPath resolved = resolve(Use.DELETE, path, false);
        EntryPath at = resolved.path();
        boolean hasChanges = open.within(at).stream().anyMatch(shared -> shared.file.hasChanges());
        if (EntryMode.isDirectory(existing(resolved)) && hasChanges)
            throw new DirectoryNotEmptyException(userPath(path));
        open.replace(at, Optional.empty(), () -> {
            if (!translated(at, () -> files.delete(at)) && !hasChanges) throw new NoSuchFileException(userPath(path));
        });
    }

    void rename(EntryPath path, EntryPath newPath, boolean replaces) throws IOException {
        ResolvedPath source = links.resolve(path, false);
        ResolvedPath target = resolve(Use.WRITE, newPath, false);
        EntryPath from = source.path();
        EntryPath to = target.path();
        if (!user.permissions().allowTree(Use.DELETE, from)) throw denied(from);
        requireNewPath(from, to);
        if (EntryMode.isDirectory(existing(source))) {
            if (!user.permissions().allowTree(Use.WRITE, to)) throw denied(to);
            if (user.permissions().needsPerFileCheck(from) || user.permissions().needsPerFileCheck(to))
                requireMovable(from, to);
        }
        if (from.equals(to)) return;
        if (!replaces && target.entry().isPresent()) throw new FileAlreadyExistsException(userPath(newPath));
        requireDirectory(target);
        translated(to, () -> {
            // Commit first: clients may rename a file that they have just written before they close it.
            open.commitWithin(from);
            open.replace(to, Optional.of(from), () -> files.rename(from, to, replaces));
            return to;
        });
    }

    /** Changes attributes. Those of a file with uncommitted writes are staged, or the commit would overwrite them. */
    void change(EntryPath path, boolean followsLinks, AttributeChange attributes) throws IOException {
        ResolvedPath resolved = resolve(Use.WRITE, path, followsLinks);
        Entry entry = existing(resolved);
        Optional<Shared> shared = open.find(resolved.path());
        translated(path, () -> {
            if (shared.isPresent() && stage(shared.get(), attributes)) return entry;
            EntryModification.Builder change = EntryModification.newBuilder()
                    .setInode(entry.getAttributes().getInode());
            attributes.apply(entry, change);
            files.modify(resolved.path(), change);
            if (shared.isPresent()) shared.get().refresh();
            return entry;
        });
    }

    private boolean stage(Shared shared, AttributeChange attributes) throws IOException {
        synchronized (shared) {
            if (!shared.file.hasChanges()) return false;
            shared.file.change(change -> attributes.apply(shared.attributes(), change));
            if (!isTransfer()) shared.commit(false);
            return true;
        }
    }

    void end() {
        open.end();
    }

    /** An operation that the filer may reject. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws IOException;
    }

    <T> T translated(EntryPath path, Work<T> work) throws IOException {
        try {
            return work.run();
        } catch (FilerException e) {
            throw FileSystemErrors.translate(userPath(path), e);
        } catch (EncryptedContentException e) {
            throw new AccessDeniedException(userPath(path), null, EncryptedContentException.REASON);
        }
    }
}
