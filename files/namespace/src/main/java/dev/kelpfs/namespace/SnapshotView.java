package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.ImpliedDirectory;
import dev.kelpfs.entry.NameOrder;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.namespace.changelog.SnapshotRows;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.SnapshotReaders;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Shows the snapshots of a directory as {@code .snapshot/NAME}. A snapshot's entry is its preserved row if there is one,
 * and otherwise the live entry. The live entry is always read first, because a change writes its row atomically.
 * Thread-safe.
 */
final class SnapshotView {
    private static final int PAGE_ENTRIES = 1024;
    private static final int PAGE_BYTES = 4 << 20;

    /** An odd multiplier that spreads snapshot ids over the inode numbers. */
    private static final long INODE_SPREAD = 0x9e3779b97f4a7c15L;

    private final EntryStore store;
    private final ChangeLog log;
    private final Entries live;
    private final BucketPaths buckets;

    SnapshotView(EntryStore store, ChangeLog log, InstantSource clock, BucketPaths buckets) {
        this.store = store;
        this.log = log;
        this.live = new Entries(() -> store, clock);
        this.buckets = buckets;
    }

    /** Returns whether a path belongs to this view instead of the live namespace. */
    boolean covers(EntryPath path) throws IOException {
        if (path.isWithin(SnapshotRows.ROOT)) return true;
        return path.toString().contains(SnapshotPaths.DIRECTORY)
                && log.retention().viewedDirectory(path).isPresent();
    }

    /** A path in a snapshot. */
    private record Location(DirectorySnapshot snapshot, EntryPath root, EntryPath path) {}

    private static Optional<Location> locate(RetentionPolicy policy, EntryPath root, EntryPath viewed) {
        EntryPath top = viewed.stepsFrom(root).get(1);
        return policy.snapshot(root, top.name()).map(snapshot -> new Location(snapshot, root, viewed.moved(top, root)));
    }

    Optional<Entry> find(EntryPath viewed) throws IOException {
        RetentionPolicy policy = log.retention();
        Optional<EntryPath> root = policy.viewedDirectory(viewed);
        if (root.isEmpty()) return Optional.empty();
        if (viewed.isIn(root.get()))
            return live.find(root.get())
                    .map(directory -> listOfSnapshots(
                            directory, policy.snapshotsOf(root.get()).getLast().getReaders()));
        Optional<Location> at = locate(policy, root.get(), viewed);
        if (at.isEmpty()) return Optional.empty();
        Optional<Entry> current = live.stored(at.get().path);
        return find(at.get().snapshot, at.get().path)
                .map(entry -> shown(at.get().snapshot, viewed.name(), restricted(entry, current)));
    }

    /** Returns the entry that a live path had when a snapshot was created. */
    Optional<Entry> find(DirectorySnapshot snapshot, EntryPath path) throws IOException {
        if (buckets.isUploads(path)) return Optional.empty();
        SnapshotRows rows = new SnapshotRows(snapshot.getId());
        Optional<Entry> current = live.stored(path);
        log.moves().awaitNone(path);
        Optional<Entry> row = store.find(rows.of(path.parent()).child(path.name()));
        Optional<Entry> entry = resolved(rows, row.isPresent() ? SnapshotRows.entry(row.get(), store) : current);
        requireExisting(snapshot);
        return entry;
    }

    private Optional<Entry> resolved(SnapshotRows rows, Optional<Entry> entry) throws IOException {
        Optional<Entry> shared = Optional.empty();
        if (entry.isPresent() && !entry.get().getHardLinkId().isEmpty()) {
            Optional<Entry> row = store.find(rows.link(entry.get().getHardLinkId()));
            if (row.isPresent())
                shared = SnapshotRows.entry(row.get(), store)
                        .map(state ->
                                state.toBuilder().setName(entry.get().getName()).build());
        }
        return shared.or(() -> entry)
                // Only the current content of a file in remote storage exists.
                .filter(found -> !live.isExpired(found) && !EntryContent.isRemoteOnly(found));
    }

    void list(EntryPath viewed, NameRange range, EntryVisitor visitor) throws IOException {
        RetentionPolicy policy = log.retention();
        Optional<EntryPath> root = policy.viewedDirectory(viewed);
        if (root.isEmpty()) return;
        if (viewed.isIn(root.get())) {
            listSnapshots(policy.snapshotsOf(root.get()), root.get(), range, visitor);
            return;
        }
        Optional<Location> at = locate(policy, root.get(), viewed);
        if (at.isEmpty() || buckets.isUploads(at.get().path)) return;
        for (Optional<NameRange> rest = Optional.of(range); rest.isPresent(); ) {
            NavigableMap<String, Optional<Entry>> page = page(at.get(), rest.get());
            for (Optional<Entry> entry : page.values()) {
                if (entry.isEmpty()
                        || buckets.isUploads(at.get().path.child(entry.get().getName()))) continue;
                if (!visitor.visit(shown(at.get().snapshot, entry.get().getName(), entry.get()))) return;
            }
            rest = page.isEmpty() ? Optional.empty() : Optional.of(range.continuedAfter(page.lastKey()));
        }
    }

    /** Visits everything below a directory of the view, like {@link Namespace#walk}. */
    void walk(EntryPath viewed, TreeVisitor visitor) throws NamespaceException, IOException {
        for (NameRange rest = NameRange.ALL; ; ) {
            List<Entry> page = new ArrayList<>();
            list(viewed, rest, entry -> page.add(entry) && page.size() < PAGE_ENTRIES);
            if (page.isEmpty()) return;
            for (Entry entry : page) {
                EntryPath path = viewed.child(entry.getName());
                if (!visitor.enter(path, entry) || !EntryMode.isDirectory(entry)) continue;
                walk(path, visitor);
                visitor.leave(path, entry);
            }
            rest = NameRange.after(page.getLast().getName());
        }
    }

    private void listSnapshots(List<DirectorySnapshot> snapshots, EntryPath root, NameRange range, EntryVisitor visitor)
            throws IOException {
        NavigableMap<String, DirectorySnapshot> byName = new TreeMap<>(NameOrder.BY_BYTES);
        snapshots.forEach(snapshot -> byName.put(snapshot.getName(), snapshot));
        for (DirectorySnapshot snapshot :
                byName.tailMap(range.from(), range.inclusive()).values()) {
            Optional<Entry> top =
                    snapshot.getName().startsWith(range.prefix()) ? find(snapshot, root) : Optional.empty();
            if (top.isPresent()
                    && !visitor.visit(shown(snapshot, snapshot.getName(), restricted(top.get(), live.stored(root)))))
                return;
        }
    }

    /** Merges a page of live entries with a page of rows, up to the name where the first of them ends. */
    private NavigableMap<String, Optional<Entry>> page(Location at, NameRange range) throws IOException {
        SnapshotRows rows = new SnapshotRows(at.snapshot.getId());
        List<Entry> current = live.page(at.path, range, PAGE_ENTRIES, PAGE_BYTES);
        log.moves().awaitNone(at.path);
        List<Entry> preserved = live.page(rows.of(at.path), range, PAGE_ENTRIES, PAGE_BYTES);
        NavigableMap<String, Optional<Entry>> merged = new TreeMap<>(NameOrder.BY_BYTES);
        Map<String, Entry> byName = new HashMap<>();
        for (Entry entry : current) {
            byName.put(entry.getName(), entry);
            merged.put(entry.getName(), resolved(rows, Optional.of(entry)));
        }
        long bytes = 0;
        for (Entry row : preserved) {
            // A small row may refer to a large entry.
            if (bytes >= PAGE_BYTES) {
                merged.tailMap(row.getName(), true).clear();
                break;
            }
            Optional<Entry> entry = resolved(rows, SnapshotRows.entry(row, store));
            merged.put(row.getName(), entry);
            bytes += entry.map(Entry::getSerializedSize).orElse(0);
        }
        for (List<Entry> page : List.of(current, preserved)) {
            if (!page.isEmpty()) merged.tailMap(page.getLast().getName(), false).clear();
        }
        merged.replaceAll((name, entry) -> entry.map(old -> restricted(old, Optional.ofNullable(byName.get(name)))));
        requireExisting(at.snapshot);
        return merged;
    }

    /** The rows of a deleted snapshot are removed, after which live entries would show through. */
    private void requireExisting(DirectorySnapshot snapshot) throws IOException {
        if (log.retention().snapshotsOf(EntryPath.parse(snapshot.getPath())).stream()
                .noneMatch(each -> each.getId() == snapshot.getId()))
            throw new IOException("snapshot " + snapshot.getName() + " was deleted while it was read");
    }

    /** Withdraws the read access that the live entry no longer grants, so that a snapshot never bypasses a chmod. */
    private static Entry restricted(Entry old, Optional<Entry> current) {
        if (current.isEmpty() || EntryMode.isDirectory(old) != EntryMode.isDirectory(current.get())) return old;
        FuseAttributes then = old.getAttributes();
        FuseAttributes now = current.get().getAttributes();
        // A former owner or group now counts among the others.
        int same = 07 | (now.getUid() == then.getUid() ? 0700 : 0) | (now.getGid() == then.getGid() ? 070 : 0);
        int granted = (now.getFileMode() & same) | ((now.getFileMode() & 07) * 0111 & ~same);
        int mode = then.getFileMode() & ~((EntryMode.isDirectory(old) ? 0555 : 0444) & ~granted);
        return mode == then.getFileMode()
                ? old
                : old.toBuilder()
                        .setAttributes(then.toBuilder().setFileMode(mode))
                        .build();
    }

    /** Gives an entry an identity of its own, so that clients do not take it for a link to the live file. */
    private static Entry shown(DirectorySnapshot snapshot, String name, Entry entry) {
        Entry.Builder shown = ImpliedDirectory.unmark(entry).toBuilder()
                .setName(name)
                .clearHardLinkId()
                .clearHardLinkCounter();
        shown.getAttributesBuilder().setInode(entry.getAttributes().getInode() ^ (snapshot.getId() * INODE_SPREAD));
        return shown.build();
    }

    private static Entry listOfSnapshots(Entry directory, SnapshotReaders readers) {
        int permitted = switch (readers) {
            case SNAPSHOT_READERS_ALL -> 0555;
            case SNAPSHOT_READERS_GROUP -> 0550;
            case SNAPSHOT_READERS_OWNER, UNRECOGNIZED -> 0500;
        };
        return Entry.newBuilder()
                .setName(SnapshotPaths.DIRECTORY)
                .setIsDirectory(true)
                .putExtended(SnapshotPaths.MARKER, ByteString.copyFromUtf8("true"))
                .setAttributes(directory.getAttributes().toBuilder()
                        .setFileMode(EntryMode.DIRECTORY | permitted)
                        .setFileSize(0)
                        .setInode(~directory.getAttributes().getInode()))
                .build();
    }
}
