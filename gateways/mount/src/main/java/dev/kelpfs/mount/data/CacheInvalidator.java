package dev.kelpfs.mount.data;

import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.mount.filer.AttributeMapping;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.kernel.KernelCache;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Subscribes to other clients' changes and invalidates stale entries and content in the kernel's caches. Runs a
 * dedicated thread until closed.
 */
public final class CacheInvalidator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CacheInvalidator.class);
    private static final Duration RECONNECT_BACKOFF = Duration.ofSeconds(1);
    /**
     * Maximum refresh attempts for a file that is continuously written locally. Later accesses also query the filer.
     */
    private static final int MAX_REFRESH_ATTEMPTS = 3;

    private static final long OVERLAP_NANOS = 5_000_000_000L;

    private final MountContext mount;
    private final OpenInodes files;
    private final KernelCache kernel;
    private final Thread thread;
    private volatile boolean isClosed;
    private volatile @Nullable ChangeStream stream;

    private CacheInvalidator(MountContext mount, OpenInodes files, KernelCache kernel) {
        this.mount = mount;
        this.files = files;
        this.kernel = kernel;
        this.thread = Thread.ofVirtual().name("mount-changes").unstarted(this::run);
    }

    public static CacheInvalidator start(MountContext mount, OpenInodes files, KernelCache kernel) {
        CacheInvalidator invalidator = new CacheInvalidator(mount, files, kernel);
        invalidator.thread.start();
        return invalidator;
    }

    private void run() {
        long position = 0;
        boolean isFirst = true;
        while (!isClosed) {
            try {
                if (position == 0) position = mount.remote().client().latestChangeNanos();
                // Rewind a few seconds on reconnect, because a different filer may have received the events slightly
                // later.
                long from = isFirst ? position : position - OVERLAP_NANOS;
                ChangeStream changes = mount.remote().follow("mount", mount.root(), from);
                isFirst = false;
                stream = changes;
                mount.freshness().setSubscribed(true);
                for (var next = changes.next(); next.isPresent() && !isClosed; next = changes.next()) {
                    apply(next.get());
                    for (SubscribeMetadataResponse more : next.get().getEventsList()) apply(more);
                    position = Math.max(position, next.get().getTsNs());
                }
            } catch (FilerException e) {
                if (!isClosed)
                    LOG.warn(
                            "change subscription lost; caching for one second only until the filer is reachable: {}",
                            e.getMessage());
            } catch (IOException | RuntimeException e) {
                LOG.error("failed to apply a remote change; restarting the subscription", e);
            }
            mount.freshness().setSubscribed(false);
            if (isClosed || !backOff()) return;
        }
    }

    private boolean backOff() {
        try {
            mount.ticker().sleep(RECONNECT_BACKOFF);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void apply(SubscribeMetadataResponse event) throws IOException {
        EventNotification change = event.getEventNotification();
        if (!change.hasOldEntry() && !change.hasNewEntry()) return;
        mount.freshness().recordRemoteChange();
        String from = event.getDirectory();
        String to = change.getNewParentPath().isEmpty() ? from : change.getNewParentPath();
        boolean isInPlace = change.hasOldEntry()
                && change.hasNewEntry()
                && from.equals(to)
                && change.getOldEntry().getName().equals(change.getNewEntry().getName());
        if (isInPlace) {
            long replaced = AttributeMapping.inode(change.getOldEntry());
            if (replaced != AttributeMapping.inode(change.getNewEntry())) {
                mount.nodes().find(from).ifPresent(directory -> {
                    mount.nodes().removeFile(directory, change.getOldEntry().getName(), replaced);
                    invalidate(directory, change.getOldEntry().getName());
                });
                mount.nodes().findLinked(replaced).ifPresent(this::expire);
            }
            update(to, change.getNewEntry());
            return;
        }
        Optional<Inode> directory = mount.nodes().find(from);
        Optional<Inode> newDirectory = mount.nodes().find(to);
        if (change.hasOldEntry() && directory.isPresent()) {
            String name = change.getOldEntry().getName();
            long inode = mount.attributes().of(change.getOldEntry()).inode();
            boolean isUsed = mount.nodes().isDisplaced(inode)
                    || mount.nodes()
                            .find(directory.get(), name)
                            .filter(node -> node.attributes().isDirectory()
                                    || files.find(node).isPresent())
                            .isPresent();
            if (change.hasNewEntry() && newDirectory.isEmpty() && isUsed) {
                moveTo(
                        EntryPath.parseStored(to),
                        directory.get(),
                        name,
                        change.getNewEntry().getName(),
                        inode);
                invalidate(directory.get(), name);
                return;
            }
            // A locally open file keeps its node, so that writes go to its new path.
            if (change.hasNewEntry() && newDirectory.isPresent()) {
                move(
                        directory.get(),
                        name,
                        newDirectory.get(),
                        change.getNewEntry().getName(),
                        inode);
            } else {
                mount.nodes().removeFile(directory.get(), name, inode);
            }
            invalidate(directory.get(), name);
        }
        if (change.hasNewEntry() && newDirectory.isPresent())
            invalidate(newDirectory.get(), change.getNewEntry().getName());
    }

    /** Moves an open file or a directory into a directory that the kernel has not looked up. */
    private void moveTo(EntryPath path, Inode from, String name, String newName, long inode) throws IOException {
        if (!path.isBelow(mount.root())) {
            mount.nodes().removeFile(from, name, inode);
            return;
        }
        List<Inode> lookedUp = new ArrayList<>();
        try {
            Inode directory = mount.nodes().root();
            for (EntryPath step : path.stepsFrom(mount.root())) {
                Optional<Entry> entry = mount.remote().find(step);
                if (entry.isEmpty()) return;
                directory = mount.nodes()
                        .lookup(directory, step.name(), mount.attributes().of(entry.get()));
                lookedUp.add(directory);
            }
            move(from, name, directory, newName, inode);
        } finally {
            // Release the temporary lookups. Nodes that still have children stay in the table.
            for (Inode node : lookedUp.reversed()) mount.nodes().forget(node.id(), 1);
        }
    }

    /**
     * Applies a rename event. Events can be late or duplicated, so the old and new names may have been reused since,
     * possibly by the same file.
     */
    private void move(Inode from, String name, Inode to, String newName, long inode) throws IOException {
        if (!mount.nodes().mayMove(from, name, inode)) return;
        // Block local renames while this event is applied.
        mount.renames().readLock().lock();
        try {
            if (isAt(from, name, inode)) return;
            boolean isLocal = mount.nodes()
                    .find(from, name)
                    .filter(node -> node.attributes().inode() == inode)
                    .isPresent();
            // The file is not known locally under its old name and may have been deleted since the event.
            if (!isLocal && !isAt(to, newName, inode)) return;
            Optional<Inode> other = mount.nodes()
                    .find(to, newName)
                    .filter(node -> node.attributes().inode() != inode);
            if (other.isPresent() && isAt(to, newName, other.get().attributes().inode()))
                mount.nodes().removeFile(from, name, inode);
            else mount.nodes().moveFile(from, name, to, newName, inode);
        } finally {
            mount.renames().readLock().unlock();
        }
    }

    private boolean isAt(Inode directory, String name, long inode) throws IOException {
        Optional<EntryPath> path = mount.nodes().path(directory);
        if (path.isEmpty()) return false;
        Optional<Entry> found = mount.remote().find(path.get().child(name));
        return found.filter(entry -> mount.attributes().of(entry).inode() == inode)
                .isPresent();
    }

    private void expire(Inode node) {
        node.expire(mount.ticker().nanos());
        kernel.invalidateAttributes(node.id());
    }

    private void invalidate(Inode directory, String name) {
        mount.freshness().nameChanged(directory, name);

        directory.expire(mount.ticker().nanos());
        kernel.invalidateEntry(directory.id(), name);
        kernel.invalidateContent(directory.id());
    }

    private void update(String directory, Entry received) throws IOException {
        Optional<Inode> parent = mount.nodes().find(directory);
        Optional<Inode> known = parent.flatMap(found -> mount.nodes().find(found, received.getName()));
        if (known.isEmpty())
            known = mount.nodes().findLinked(received.getAttributes().getInode());
        if (known.isEmpty()) {
            // Invalidate the name anyway: a directory listing in progress may contain the old version of the entry.
            parent.ifPresent(found -> mount.freshness().nameChanged(found, received.getName()));
            return;
        }
        Inode node = known.get();
        Entry entry = ChunkIds.withText(received);
        FileAttributes seen = mount.attributes().of(entry);
        if (seen.inode() != node.attributes().inode()) {
            parent.ifPresent(found -> invalidate(found, received.getName()));
            return;
        }
        Optional<OpenInode> open = files.find(node);
        if (open.isPresent()) refresh(open.get(), node);
        mount.freshness().recordRemoteChange(node);
        node.expire(mount.ticker().nanos());
        long stamp = ContentStamp.of(entry);
        if (seen.isDirectory() || node.contentStamp() == stamp) {
            kernel.invalidateAttributes(node.id());
            return;
        }
        node.setContentStamp(0);
        kernel.invalidateContent(node.id());
    }

    /** Refreshes an open file from the filer, because the entry in a late event can be older than the open file. */
    private void refresh(OpenInode file, Inode node) throws IOException {
        for (int i = 0; i < MAX_REFRESH_ATTEMPTS && !file.hasChanges(); i++) {
            Freshness.Mark mark = mount.freshness().mark();
            Optional<Entry> current = mount.find(node);
            if (current.isEmpty()) return;
            file.refresh(current.get(), mount.attributes().of(current.get()), mark);
            if (!mount.freshness().isChangedSince(node, mark)) return;
        }
    }

    @Override
    public void close() {
        isClosed = true;
        ChangeStream current = stream;
        if (current != null) current.close();
        thread.interrupt();
    }
}
