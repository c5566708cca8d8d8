package dev.kelpfs.mount;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.mount.data.Freshness;
import dev.kelpfs.mount.data.MountContext;
import dev.kelpfs.mount.data.OpenInode;
import dev.kelpfs.mount.data.OpenInodes;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.kernel.FuseRequest;
import dev.kelpfs.mount.kernel.FuseResponse;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.mount.kernel.OpenFlags;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Handles directory listing requests, one page at a time. Thread-safe. */
final class DirectoryCalls {
    private static final byte[] SELF = {'.'};
    private static final byte[] PARENT = {'.', '.'};

    private final MountContext mount;
    private final OpenInodes files;
    private final DirectoryTimes times;
    /** Matches paths to omit from listings. */
    private final Predicate<EntryPath> hidden;

    private final AtomicLong lastHandle;
    private final Map<Long, DirectoryPages> listings = new ConcurrentHashMap<>();

    DirectoryCalls(MountContext mount, OpenInodes files, DirectoryTimes times, Predicate<EntryPath> hidden) {
        this.mount = mount;
        this.files = files;
        this.times = times;
        this.hidden = hidden;
        // Seed from the clock to avoid colliding with handles issued by a previous mount process.
        this.lastHandle = new AtomicLong(mount.now());
    }

    void open(FuseRequest request, FuseResponse response) {
        long handle = lastHandle.incrementAndGet();
        listings.put(handle, new DirectoryPages(mount));
        // While the change subscription is active, the kernel is notified when an entry is added or removed.
        Inode directory = mount.nodes().get(request.node());
        long epoch = mount.mayListSnapshots(directory) ? 0 : mount.freshness().epoch();
        boolean keepsCache = directory.contentStamp() == epoch;
        directory.setContentStamp(epoch);
        int cached = epoch == 0
                ? 0
                : keepsCache ? OpenFlags.CACHE_DIRECTORY | OpenFlags.KEEP_CACHE : OpenFlags.CACHE_DIRECTORY;
        response.putOpened(handle, cached);
    }

    void release(FuseRequest request) {
        listings.remove(request.longAt(0));
    }

    /** Reads a page of a directory. Offsets 0 and 1 are the directory and its parent; entries start at 2. */
    void read(FuseRequest request, FuseResponse response, boolean withAttributes) throws IOException {
        Inode directory = mount.nodes().get(request.node());
        DirectoryPages listing = listings.computeIfAbsent(request.longAt(0), opened -> new DirectoryPages(mount));
        long offset = request.longAt(8);
        int bufferSize = request.intAt(16);
        MustWaitException.check();
        mount.renames().readLock().lock();
        try {
            Optional<EntryPath> path = mount.nodes().path(directory);
            synchronized (listing) {
                for (; ; offset++) {
                    if (offset < 2) {
                        byte[] name = offset == 0 ? SELF : PARENT;
                        if (!response.putName(
                                name, offset + 1, directory.attributes(), bufferSize, withAttributes, 0, 0, 0)) return;
                        continue;
                    }
                    Optional<Entry> entry;
                    try {
                        entry = path.isEmpty() ? Optional.empty() : listing.at(path.get(), offset - 2);
                    } catch (IOException e) {
                        // Return the partial page, since its entries' lookup counts are already incremented. The next
                        // request reports the error.
                        if (offset > request.longAt(8)) return;
                        throw e;
                    }
                    if (entry.isEmpty()) return;
                    if (hidden.test(path.get().child(entry.get().getName()))) continue;
                    if (!put(directory, entry.get(), offset + 1, bufferSize, withAttributes, listing.mark(), response))
                        return;
                }
            }
        } finally {
            mount.renames().readLock().unlock();
        }
    }

    private boolean put(
            Inode directory,
            Entry entry,
            long next,
            int bufferSize,
            boolean withAttributes,
            Freshness.Mark mark,
            FuseResponse response)
            throws IOException {
        byte[] name = entry.getNameBytes().toByteArray();
        FileAttributes seen = mount.attributes().of(entry);
        Optional<Inode> known = mount.nodes().find(directory, entry.getName());
        boolean isReplaced = known.isPresent() && known.get().attributes().inode() != seen.inode();
        // The name may now refer to a different file. Omit the node ID so that the kernel does not cache the mapping.
        if (isReplaced
                || mount.mayListSnapshots(directory)
                || (known.isEmpty() && mount.freshness().isNameChangedSince(directory, entry.getName(), mark))) {
            return response.putName(name, next, seen, bufferSize, withAttributes, 0, 0, 0);
        }
        FileAttributes now = known.isEmpty() ? seen : current(known.get(), seen, mark);
        if (!withAttributes) return response.putName(name, next, now, bufferSize, false, 0, 0, 0);
        int before = response.bytes();
        // Acquiring the node increments its lookup count, so first check that the entry fits.
        if (!response.putName(name, next, now, bufferSize, true, Inode.ROOT, 0, 0)) return false;
        response.truncate(before);
        Inode node = mount.nodes().lookup(directory, new String(name, UTF_8), now);
        // Local attributes did not come from the filer, so they must not be cached.
        long valid = now == seen || seen.isDirectory() ? mount.freshness().accept(node, now, mark) : 0;
        return response.putName(
                name,
                next,
                node.attributes(),
                bufferSize,
                true,
                node.id(),
                mount.freshness().validNanos(mark),
                valid);
    }

    private FileAttributes current(Inode node, FileAttributes seen, Freshness.Mark mark) {
        if (seen.isDirectory()) return times.apply(node, seen);
        Optional<OpenInode> open = files.find(node);
        boolean isStale = (open.isPresent() && open.get().hasChanges())
                || mount.freshness().isChangedSince(node, mark);
        return isStale ? node.attributes() : seen;
    }
}
