package dev.kelpfs.mount.data;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.fs.FileLocks;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.mount.filer.AttributeMapping;
import dev.kelpfs.mount.filer.ClusterFiles;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.mount.tree.InodeTable;
import dev.kelpfs.mount.tree.NodeLog;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.Consumer;

/**
 * State shared by all files of a mount.
 *
 * @param renames read-locked while a path is in use on the filer and write-locked during renames, so that paths never
 *     go stale
 * @param locks the file locks that applications hold, by node ID
 * @param log the log of nodes that the kernel references
 * @param threads virtual threads for uploads and read-ahead
 * @param writes how new data is stored
 * @param contentReplaced callback that asynchronously invalidates a file's page cache
 */
public record MountContext(
        ClusterFiles remote,
        InodeTable nodes,
        AttributeMapping attributes,
        ReadWriteLock renames,
        InstantSource clock,
        Ticker ticker,
        Freshness freshness,
        FileLocks<Long> locks,
        NodeLog log,
        Executor threads,
        OpenFile.Settings writes,
        Consumer<Inode> contentReplaced) {

    /** Returns the current time in nanoseconds since the epoch. */
    public long now() {
        return EpochNanos.now(clock);
    }

    /** Returns the path of the mounted directory on the filer. */
    public EntryPath root() {
        return nodes.path(nodes.root()).orElseThrow();
    }

    /**
     * Returns a node's path, which stays valid only while renames are blocked.
     *
     * @throws ErrnoException ENOENT if the node was deleted
     */
    public EntryPath path(Inode node) throws ErrnoException {
        return nodes.path(node).orElseThrow(() -> new ErrnoException(Errno.ENOENT, "the file was deleted"));
    }

    /** A call that uses paths. */
    @FunctionalInterface
    public interface WithPaths<T> {
        T run() throws IOException;
    }

    /** Runs a call while renames are blocked. It must not take a file's lock, which commits take first. */
    public <T> T withRenamesBlocked(WithPaths<T> call) throws IOException {
        MustWaitException.check();
        renames.readLock().lock();
        try {
            return call.run();
        } finally {
            renames.readLock().unlock();
        }
    }

    /** Fetches a node's entry; empty if its path no longer refers to it. */
    public Optional<Entry> find(Inode node) throws IOException {
        Optional<EntryPath> path = nodes.path(node);
        return path.isEmpty() ? Optional.empty() : remote.find(path.get()).filter(entry -> isEntryOf(node, entry));
    }

    /**
     * Fetches a node's entry.
     *
     * @throws IOException ENOENT or ESTALE if the node was deleted or replaced
     */
    public Entry require(Inode node) throws IOException {
        return withRenamesBlocked(() -> {
            while (true) {
                EntryPath path = path(node);
                Optional<Entry> entry = remote.find(path);
                if (entry.isPresent() && (node == nodes.root() || isEntryOf(node, entry.get()))) return entry.get();
                // Another name of the file may be left, and the event for this one may still be in flight.
                if (nodes.removeOneOfSeveralNames(node, path)) continue;
                if (entry.isEmpty()) throw FileApi.notFound(path);
                throw new ErrnoException(Errno.ESTALE, path + " was replaced by another client");
            }
        });
    }

    /** Returns whether an entry is the node's file, and not another client's replacement for it. */
    public boolean isEntryOf(Inode node, Entry entry) {
        return AttributeMapping.inode(entry) == node.attributes().inode();
    }

    /** Returns whether a directory may contain snapshots, which come and go without events and so are not cached. */
    public boolean mayListSnapshots(Inode directory) {
        return nodes.isNamed(directory, SnapshotPaths.DIRECTORY);
    }
}
