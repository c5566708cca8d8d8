package dev.kelpfs.mount;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.fs.FileApi.Created;
import dev.kelpfs.mount.data.ContentStamp;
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
import dev.kelpfs.mount.kernel.OpenFlags;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles requests that open, read and write files. Thread-safe. */
final class FileCalls {
    private static final Logger LOG = LoggerFactory.getLogger(FileCalls.class);
    private static final int PERMISSIONS = 07777;
    private static final int SEEK_DATA = 3;
    private static final long READ_ONLY = 0;

    private final MountContext mount;
    private final OpenInodes files;
    private final NamespaceCalls namespace;
    private final FileLockCalls locks;

    FileCalls(MountContext mount, OpenInodes files, NamespaceCalls namespace, FileLockCalls locks) {
        this.mount = mount;
        this.files = files;
        this.namespace = namespace;
        this.locks = locks;
    }

    void create(FuseRequest request, FuseResponse response) throws IOException {
        Inode directory = mount.nodes().get(request.node());
        String name = request.textAt(16);
        int flags = request.intAt(0);
        Freshness.Mark mark = mount.freshness().mark();
        files.requireStorable(0);
        Created created =
                namespace.create(directory, name, request, FileModes.REGULAR | (request.intAt(4) & PERMISSIONS));
        if (!created.isNew() && (flags & OpenFlags.EXCLUSIVE) != 0) throw new ErrnoException(Errno.EEXIST, name);
        FileAttributes seen = mount.attributes().of(created.entry());
        Inode node = mount.nodes().lookup(directory, name, seen);
        long valid = mount.freshness().accept(node, seen, mark);
        response.putEntry(node.id(), node.attributes(), mount.freshness().validNanos(mark), valid);
        if (created.isNew()) {
            files.open(node, created.entry());
            node.setContentStamp(ContentStamp.of(created.entry()));
            response.putOpened(handle(flags), OpenFlags.KEEP_CACHE);
        } else {
            try {
                open(node, flags, request.intAt(12), response);
            } catch (IOException | RuntimeException e) {
                // The kernel never receives the node, so undo the lookup.
                mount.nodes().forget(node.id(), 1);
                throw e;
            }
        }
    }

    void open(FuseRequest request, FuseResponse response) throws IOException {
        open(mount.nodes().get(request.node()), request.intAt(0), request.intAt(4), response);
    }

    private void open(Inode node, int flags, int fuseFlags, FuseResponse response) throws IOException {
        if ((flags & OpenFlags.ACCESS_MODE) != 0) {
            files.requireStorable(node.attributes().inode());
            // The filer would only reject the commit, and many programs ignore an error from close.
            Optional<EntryPath> path = mount.nodes().path(node);
            if (path.isPresent()
                    && SnapshotPaths.live(path.get(), mount.remote()::find).isPresent())
                throw new ErrnoException(Errno.EROFS, "the file belongs to a snapshot");
        }
        // Check before opening: truncation may block, and a retried request must not increment the open count twice.
        if ((flags & OpenFlags.TRUNCATE) != 0) MustWaitException.check();
        Freshness.Mark mark = mount.freshness().mark();
        Optional<OpenInode> known = files.find(node);
        // If another client has replaced the file, the kernel may still have its old name, and must look it up again.
        boolean isNameless = mount.nodes().path(node).isEmpty();
        boolean isLocalOnly = known.isPresent()
                && (isNameless ? known.get().isOrphan() : known.get().hasChanges());
        Optional<OpenInode> reopened = isLocalOnly ? files.reopen(node, known.get()) : Optional.empty();
        if (reopened.isPresent()) response.putOpened(handle(flags), OpenFlags.KEEP_CACHE);
        OpenInode file = reopened.isPresent() ? reopened.get() : openStored(node, flags, mark, response);
        if ((flags & OpenFlags.TRUNCATE) != 0) file.resize(0, (fuseFlags & OpenFlags.KILL_PRIVILEGES_BY_OPEN) != 0);
    }

    /**
     * Opens a file that has no uncommitted changes.
     *
     * @param before a freshness mark taken before the check for uncommitted changes
     */
    private OpenInode openStored(Inode node, int flags, Freshness.Mark before, FuseResponse response)
            throws IOException {
        Freshness.Mark mark = before;
        Entry entry = current(node, flags);
        OpenInode file = files.open(node, entry);
        try {
            if (mount.freshness().isChangedSince(node, mark)) {
                // The file changed concurrently, so refetch it. Later writers will find the file open and update it
                // directly.
                mark = mount.freshness().mark();
                entry = current(node, flags);
            }
            file.refresh(entry, mount.attributes().of(entry), mark);
        } catch (IOException | RuntimeException e) {
            files.release(node);
            throw e;
        }
        long stamp = ContentStamp.of(entry);
        boolean keepsCache = node.contentStamp() == stamp;
        node.setContentStamp(stamp);
        response.putOpened(handle(flags), keepsCache ? OpenFlags.KEEP_CACHE : 0);
        return file;
    }

    /** Fetches the current entry, since another client may have changed the file after it was looked up. */
    private Entry current(Inode node, int flags) throws IOException {
        // ESTALE makes the kernel look up the name again, which may belong to a new file by now.
        if (mount.nodes().path(node).isEmpty())
            throw new ErrnoException(Errno.ESTALE, "the file was deleted or replaced");
        Entry entry = mount.require(node);
        // Content that is about to be dropped need not be fetched.
        boolean isDropped = (flags & OpenFlags.TRUNCATE) != 0 && EntryContent.isRemoteOnly(entry);
        return isDropped ? entry : mount.remote().readable(mount.path(node), entry);
    }

    /** Returns the handle for a new open file: the time on the ticker, or {@link #READ_ONLY}. */
    private long handle(int flags) {
        return (flags & OpenFlags.ACCESS_MODE) == 0 ? READ_ONLY : mount.ticker().nanos();
    }

    private void requireNoLostWrites(FuseRequest request) throws IOException {
        if (request.longAt(0) != READ_ONLY) file(request).requireNoLostWrites(request.longAt(0));
    }

    private OpenInode file(FuseRequest request) throws ErrnoException {
        return files.find(mount.nodes().get(request.node()))
                .orElseThrow(() -> new ErrnoException(Errno.EIO, "the file is not open"));
    }

    void read(FuseRequest request, FuseResponse response) throws IOException {
        file(request).read(request.longAt(8), request.intAt(16), response);
    }

    void write(FuseRequest request, FuseResponse response) throws IOException {
        files.awaitMemory();
        int count = request.intAt(16);
        boolean appends = (request.intAt(32) & OpenFlags.APPEND) != 0;
        boolean losesPrivileges = (request.intAt(20) & OpenFlags.KILL_PRIVILEGES_BY_WRITE) != 0;
        file(request).write(request.longAt(8), request.bytesAt(40, count), appends, losesPrivileges);
        response.putInt(count).putInt(0);
    }

    void flush(FuseRequest request) throws IOException {
        locks.flushAndRelease(mount.nodes().get(request.node()), request.longAt(16), false);
        requireNoLostWrites(request);
    }

    void sync(FuseRequest request) throws IOException {
        file(request).commit(true);
        requireNoLostWrites(request);
    }

    void release(FuseRequest request) throws IOException {
        Inode node = mount.nodes().get(request.node());
        try {
            if ((request.intAt(12) & OpenFlags.FREES_LOCK) != 0) locks.flushAndRelease(node, request.longAt(16), true);
        } catch (IOException e) {
            // The kernel ignores the result, and the lock expires or is released by the next renewal.
            LOG.debug("failed to commit and unlock a closed file", e);
        }
        files.release(node);
    }

    void forgotten(long node) {
        files.forgotten(node);
    }

    void seek(FuseRequest request, FuseResponse response) throws IOException {
        response.putLong(file(request).seek(request.longAt(8), request.intAt(16) == SEEK_DATA));
    }

    /** Extends a file to the requested length. No space is reserved, because every write creates new chunks. */
    void allocate(FuseRequest request) throws IOException {
        if (request.intAt(24) != 0) throw new ErrnoException(Errno.EOPNOTSUPP, "hole punching is not supported");
        long end = request.longAt(8) + request.longAt(16);
        OpenInode file = file(request);
        if (end > mount.nodes().get(request.node()).attributes().size()) file.resize(end, false);
    }
}
