package dev.kelpfs.mount.data;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.mount.filer.AttributeMapping;
import dev.kelpfs.mount.filer.ClusterFiles;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.mount.tree.InodeTable;
import dev.kelpfs.mount.tree.NodeLog;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.Consumer;

/**
 * State shared by all files of a mount.
 *
 * @param renames read-locked while a path is in use on the filer and write-locked during renames, so that paths never
 *     go stale
 * @param log the log of nodes that the kernel references
 * @param threads virtual threads for uploads and read-ahead
 * @param chunkBytes the maximum size of a new chunk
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
        NodeLog log,
        Executor threads,
        int chunkBytes,
        Consumer<Inode> contentReplaced) {

    /** Returns the current time in nanoseconds since the epoch. */
    public long now() {
        return EpochNanos.now(clock);
    }
}
