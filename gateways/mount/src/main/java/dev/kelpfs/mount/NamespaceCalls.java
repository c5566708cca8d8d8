package dev.kelpfs.mount;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.fs.FileApi.Created;
import dev.kelpfs.mount.data.Freshness;
import dev.kelpfs.mount.data.MountContext;
import dev.kelpfs.mount.data.OpenInode;
import dev.kelpfs.mount.data.OpenInodes;
import dev.kelpfs.mount.filer.FileModes;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.kernel.FuseRequest;
import dev.kelpfs.mount.kernel.FuseResponse;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Handles requests that look up, create, delete and rename directory entries. Thread-safe. */
final class NamespaceCalls {
    private static final int PERMISSIONS = 07777;
    private static final int SYMLINK_MODE = FileModes.SYMLINK | 0777;
    private static final int NO_REPLACE = 1;
    private static final int EXCHANGE = 2;
    /** Maximum lookup retries for a name that keeps being replaced. */
    private static final int MAX_LOOKUP_RETRIES = 5;

    private final MountContext mount;
    private final OpenInodes files;
    private final DirectoryTimes times;
    private final RandomGenerator random;

    NamespaceCalls(MountContext mount, OpenInodes files, DirectoryTimes times, RandomGenerator random) {
        this.mount = mount;
        this.files = files;
        this.times = times;
        this.random = random;
    }

    private EntryPath child(Inode directory, String name) throws ErrnoException {
        return mount.path(directory).child(name);
    }

    void lookup(FuseRequest request, FuseResponse response) throws IOException {
        Inode directory = mount.nodes().get(request.node());
        String name = request.textAt(0);
        if (name.getBytes(UTF_8).length > 255) throw new ErrnoException(Errno.ENAMETOOLONG, name);
        Freshness.Mark mark = mount.freshness().mark();

        Optional<Entry> entry = mount.withRenamesBlocked(() -> mount.remote().find(child(directory, name)));
        for (int i = 0;
                i < MAX_LOOKUP_RETRIES && entry.isPresent() && isReplacedSince(directory, name, entry.get(), mark);
                i++) {
            mark = mount.freshness().mark();
            entry = mount.withRenamesBlocked(() -> mount.remote().find(child(directory, name)));
        }
        // A miss is never cached: open would fail for a new file until its change event arrives.
        if (entry.isEmpty()) response.putNegativeEntry(0);
        else respond(directory, name, entry.get(), mark, response);
    }

    /**
     * Returns whether the name may have been rebound to a different file since the mark, in which case the fetched
     * entry is stale.
     */
    private boolean isReplacedSince(Inode directory, String name, Entry entry, Freshness.Mark mark) {
        return mount.freshness().isNameChangedSince(directory, name, mark)
                && mount.nodes()
                        .find(directory, name)
                        .filter(node -> node.attributes().inode()
                                != mount.attributes().of(entry).inode())
                        .isPresent();
    }

    /** Responds with an entry just received from the filer. */
    private Inode respond(Inode directory, String name, Entry entry, Freshness.Mark mark, FuseResponse response)
            throws IOException {
        FileAttributes fetched = mount.attributes().of(entry);
        Inode node = mount.nodes().lookup(directory, name, fetched);
        FileAttributes seen = fetched.isDirectory() ? times.apply(node, fetched) : fetched;
        Optional<OpenInode> open = files.find(node);
        long valid = open.isPresent()
                ? open.get().refresh(entry, seen, mark)
                : mount.freshness().accept(node, seen, mark);
        boolean isCached = !name.equals(SnapshotPaths.DIRECTORY) && !mount.mayListSnapshots(directory);
        response.putEntry(
                node.id(), node.attributes(), isCached ? mount.freshness().validNanos(mark) : 0, valid);
        return node;
    }

    /**
     * Builds the entry for a new file owned by the caller. It inherits the directory's group if the directory is
     * setgid.
     */
    private Entry.Builder newEntry(Inode directory, FuseRequest request, int mode) {

        FileAttributes parent = directory.attributes();
        boolean inherits = (parent.mode() & FileModes.SETGID) != 0;
        int full = inherits && (mode & FileModes.TYPE) == FileModes.DIRECTORY ? mode | FileModes.SETGID : mode;
        Entry.Builder entry =
                NewEntries.of(FileModes.toEntry(full), mount.clock().instant());
        entry.getAttributesBuilder()
                .setUid(mount.attributes().users().toFiler(request.uid()))
                .setGid(mount.attributes().groups().toFiler(inherits ? parent.gid() : request.gid()))
                .setInode(random.nextLong(2, Long.MAX_VALUE));
        return entry;
    }

    /** Creates an entry. The result indicates whether another client created it first. */
    Created create(Inode directory, String name, FuseRequest request, int mode) throws IOException {
        Entry entry = newEntry(directory, request, mode).build();
        return create(directory, name, entry);
    }

    private Created create(Inode directory, String name, Entry entry) throws IOException {
        Created created = mount.withRenamesBlocked(() -> mount.remote().create(child(directory, name), entry));
        if (created.isNew()) times.changed(directory, name);
        return created;
    }

    private void createAndRespond(FuseRequest request, FuseResponse response, String name, Entry entry)
            throws IOException {
        Inode directory = mount.nodes().get(request.node());
        Freshness.Mark mark = mount.freshness().mark();
        Created created = create(directory, name, entry);
        if (!created.isNew()) throw new ErrnoException(Errno.EEXIST, name);
        respond(directory, name, created.entry(), mark, response);
    }

    void makeDirectory(FuseRequest request, FuseResponse response) throws IOException {
        Inode directory = mount.nodes().get(request.node());
        int mode = FileModes.DIRECTORY | (request.intAt(0) & PERMISSIONS);
        createAndRespond(
                request,
                response,
                request.textAt(8),
                newEntry(directory, request, mode).build());
    }

    void makeNode(FuseRequest request, FuseResponse response) throws IOException {
        Entry.Builder entry = newEntry(mount.nodes().get(request.node()), request, request.intAt(0));
        entry.getAttributesBuilder().setRdev(request.intAt(4));
        createAndRespond(request, response, request.textAt(16), entry.build());
    }

    void makeSymlink(FuseRequest request, FuseResponse response) throws IOException {
        String target = request.textAt(request.endOfText(0));
        Entry.Builder entry = newEntry(mount.nodes().get(request.node()), request, SYMLINK_MODE);
        entry.getAttributesBuilder().setSymlinkTarget(target);
        createAndRespond(request, response, request.textAt(0), entry.build());
    }

    void readSymlink(FuseRequest request, FuseResponse response) throws IOException {
        Inode node = mount.nodes().get(request.node());
        Entry entry = mount.withRenamesBlocked(() -> mount.remote().find(mount.path(node)))
                .orElseThrow(() -> new ErrnoException(Errno.ENOENT, "deleted by another client"));
        response.put(entry.getAttributes().getSymlinkTargetBytes().toByteArray());
    }

    void link(FuseRequest request, FuseResponse response) throws IOException {
        Inode file = mount.nodes().get(request.longAt(0));
        Inode directory = mount.nodes().get(request.node());
        String name = request.textAt(8);
        MustWaitException.check();
        Optional<OpenInode> open = files.find(file);
        if (open.isPresent()) open.get().commit(false);

        Freshness.Mark mark = mount.freshness().mark();
        Entry linked = mount.withRenamesBlocked(() -> mount.remote()
                .link(
                        mount.path(file),
                        child(directory, name),
                        random,
                        mount.clock().instant()));
        mount.nodes().markHardLinked(file);
        times.changed(directory, name);
        respond(directory, name, linked, mark, response);
    }

    void delete(FuseRequest request, boolean isDirectory) throws IOException {
        Inode directory = mount.nodes().get(request.node());
        String name = request.textAt(0);
        Optional<Inode> node = mount.nodes().find(directory, name);
        Optional<OpenInode> open = isDirectory ? Optional.empty() : node.flatMap(files::find);
        Optional<Entry> orphan = mount.withRenamesBlocked(() -> {
            if (open.isPresent())
                return mount.remote().deleteOpen(child(directory, name), remoteEntry -> isSameFile(remoteEntry, node));
            if (!mount.remote().delete(child(directory, name))) throw FileApi.notFound(child(directory, name));
            return Optional.empty();
        });
        mount.nodes().remove(directory, name);
        if (orphan.isPresent()) files.orphaned(node.orElseThrow(), open.orElseThrow(), orphan.get());
        node.ifPresent(this::onUnlinked);
        times.changed(directory, name);
    }

    /**
     * Returns whether the filer's entry still refers to the node's file. Another client may have replaced the file, and
     * the notification may still be in flight.
     */
    private boolean isSameFile(Entry remoteEntry, Optional<Inode> node) {
        return node.isPresent() && mount.isEntryOf(node.get(), remoteEntry);
    }

    private void onUnlinked(Inode node) {
        long now = mount.now();
        synchronized (node) {
            FileAttributes before = node.attributes();
            int links = before.isDirectory() ? 0 : before.links() - 1;
            node.replaceAttributes(before.withLinks(links, now));
            mount.freshness().recordLocalChange(node);
        }
    }

    /**
     * Renames or exchanges entries.
     *
     * @param namesOffset the offset of the two names in the request
     */
    void rename(FuseRequest request, int flags, int namesOffset) throws IOException {
        if ((flags & ~(NO_REPLACE | EXCHANGE)) != 0)
            throw new ErrnoException(Errno.EINVAL, "unsupported rename flags " + flags);
        Inode from = mount.nodes().get(request.node());
        Inode to = mount.nodes().get(request.longAt(0));
        String name = request.textAt(namesOffset);
        String newName = request.textAt(request.endOfText(namesOffset));
        MustWaitException.check();
        Optional<Replaced> replaced = Optional.empty();
        mount.renames().writeLock().lock();
        try {
            if ((flags & EXCHANGE) != 0) exchange(from, name, to, newName);
            else replaced = rename(from, name, to, newName, (flags & NO_REPLACE) == 0);
        } finally {
            // Release the rename lock before taking a file's lock to avoid a deadlock: commits take them in the
            // opposite order.
            mount.renames().writeLock().unlock();
        }
        if (replaced.isPresent()) files.orphaned(replaced.get().node, replaced.get().file, replaced.get().entry);
        times.changed(from, name);
        times.changed(to, newName);
    }

    /** An open file whose last link was replaced by a rename. */
    private record Replaced(Inode node, OpenInode file, Entry entry) {}

    private Optional<Replaced> rename(Inode from, String name, Inode to, String newName, boolean replaces)
            throws IOException {
        Optional<Inode> target = mount.nodes().find(to, newName);
        Optional<OpenInode> open = target.flatMap(files::find);
        Optional<Entry> orphan = Optional.empty();
        if (open.isPresent() && replaces) {
            orphan = mount.remote()
                    .renameOverOpen(
                            child(from, name),
                            child(to, newName),
                            mount.now(),
                            remoteEntry -> isSameFile(remoteEntry, target));
        } else mount.remote().rename(child(from, name), child(to, newName), replaces);
        mount.nodes().move(from, name, to, newName);
        target.ifPresent(this::onUnlinked);
        mount.nodes().find(to, newName).ifPresent(this::onRenamed);
        return orphan.map(entry -> new Replaced(target.orElseThrow(), open.orElseThrow(), entry));
    }

    /** Expires a renamed node's attributes, because the filer has updated its timestamps. */
    private void onRenamed(Inode node) {
        node.expire(mount.ticker().nanos());
        mount.freshness().recordLocalChange(node);
    }

    private void exchange(Inode from, String name, Inode to, String newName) throws IOException {
        boolean areFiles = mount.nodes()
                        .find(from, name)
                        .filter(node -> !node.attributes().isDirectory())
                        .isPresent()
                && mount.nodes()
                        .find(to, newName)
                        .filter(node -> !node.attributes().isDirectory())
                        .isPresent();
        if (!areFiles) throw new ErrnoException(Errno.EINVAL, "only files can be exchanged");
        mount.remote().exchange(child(from, name), child(to, newName), mount.now());
        mount.nodes().exchange(from, name, to, newName);
        mount.nodes().find(from, name).ifPresent(this::onRenamed);
        mount.nodes().find(to, newName).ifPresent(this::onRenamed);
    }
}
