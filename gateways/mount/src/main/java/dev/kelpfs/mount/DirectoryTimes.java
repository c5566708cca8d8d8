package dev.kelpfs.mount;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.mount.data.MountContext;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the timestamps of directories whose entries have changed. Local applications see them immediately; they are
 * flushed to the filer once a second, since many entries can change in that time. Thread-safe.
 */
final class DirectoryTimes {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryTimes.class);

    private final MountContext mount;

    @GuardedBy("itself")
    private final Map<Inode, Long> changed = new HashMap<>();

    /** Held while a timestamp is on its way to the filer, so that it cannot overtake one that an application sets. */
    private final ReentrantLock flushing = new ReentrantLock();

    DirectoryTimes(MountContext mount) {
        this.mount = mount;
    }

    /** Records that an entry in a directory was created, deleted or renamed. */
    void changed(Inode directory, String name) {
        long now = mount.now();
        synchronized (changed) {
            changed.put(directory, now);
        }
        synchronized (directory) {
            directory.replaceAttributes(directory.attributes().changedAt(now));
        }
        mount.freshness().nameChanged(directory, name);
    }

    /**
     * Returns the attributes fetched from the filer, updated with any newer local timestamp that has not been flushed
     * yet.
     */
    FileAttributes apply(Inode directory, FileAttributes fetched) {
        Long time;
        synchronized (changed) {
            time = changed.get(directory);
        }
        return time == null || time <= fetched.changedNs() ? fetched : fetched.changedAt(time);
    }

    /** Moves a directory's unflushed timestamp into a change of its attributes, which may then override it. */
    void moveTo(Inode directory, EntryModification.Builder change) {
        MustWaitException.check();
        flushing.lock();
        try {
            synchronized (changed) {
                Long time = changed.remove(directory);
                if (time != null) change.setModifiedNs(time).setChangedNs(time);
            }
        } finally {
            flushing.unlock();
        }
    }

    /** Flushes the timestamps to the filer. Must be called from a single thread. */
    void flush() {
        List<Inode> directories;
        synchronized (changed) {
            directories = List.copyOf(changed.keySet());
        }
        for (Inode directory : directories) {
            flushing.lock();
            try {
                flush(directory);
            } finally {
                flushing.unlock();
            }
        }
    }

    private void flush(Inode directory) {
        Long time;
        synchronized (changed) {
            time = changed.get(directory);
        }
        if (time == null) return;
        flush(directory, time);
        synchronized (changed) {
            changed.remove(directory, time);
        }
    }

    private void flush(Inode directory, long time) {
        mount.renames().readLock().lock();
        try {
            EntryPath path = mount.nodes().path(directory).orElse(EntryPath.ROOT);
            if (path.isRoot()) return;
            mount.remote()
                    .modify(
                            path,
                            EntryModification.newBuilder()
                                    .setInode(directory.attributes().inode())
                                    .setModifiedNs(time)
                                    .setChangedNs(time));
            mount.freshness().recordLocalChange(directory);
        } catch (IOException e) {
            LOG.debug("failed to update a directory's timestamp: {}", e.getMessage());
        } finally {
            mount.renames().readLock().unlock();
        }
    }
}
