package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A reference-counted set of open files and their index. A reader acquires the generation before looking up a key and
 * releases it once the bytes are copied or sent. Unmount, delete and vacuum replace the generation, and the last
 * release closes the files. A descriptor is therefore never closed or reused while a reader is using it.
 */
final class FileGeneration implements RecordFile {
    private static final Logger LOG = LoggerFactory.getLogger(FileGeneration.class);

    final DiskFile dat;
    final DiskFile idx;
    final Path datPath;
    final NeedleIndex index;
    final RecordVersion version;
    /** The compaction revision, incremented by each vacuum. */
    final int revision;

    /** True if the data file never changes, because it is in a remote tier. Set before the generation is shared. */
    boolean isTiered;

    private final Object identity = new Object();
    private final Executor diskThreads;

    /** The timestamp order of the index rows; null until determined. */
    private volatile AppendTimes.@Nullable Order order;

    /** Number of readers, plus one while this is the volume's current generation; 0 once closed. */
    private final AtomicInteger refCount = new AtomicInteger(1);

    /**
     * Creates a generation.
     *
     * @param diskThreads closes the files in the background, so that the last reader does not block
     */
    FileGeneration(
            DiskFile dat,
            DiskFile idx,
            Path datPath,
            NeedleIndex index,
            RecordVersion version,
            int revision,
            Executor diskThreads) {
        this.dat = dat;
        this.idx = idx;
        this.datPath = datPath;
        this.index = index;
        this.version = version;
        this.revision = revision;
        this.diskThreads = diskThreads;
    }

    @Override
    public DiskFile data() {
        return dat;
    }

    @Override
    public Path path() {
        return datPath;
    }

    @Override
    public RecordVersion version() {
        return version;
    }

    @Override
    public int revision() {
        return revision;
    }

    @Override
    public Object identity() {
        return identity;
    }

    /** Makes all changes durable. The index of a regular volume can be restored from its data file. */
    void syncChanges() throws IOException {
        (isTiered ? idx : dat).sync();
    }

    AppendTimes.@Nullable Order order() {
        return order;
    }

    void order(AppendTimes.Order found) {
        order = found;
    }

    /** Acquires a reference, or returns false if the generation is already closed. */
    boolean acquire() {
        int now = refCount.get();
        while (now > 0) {
            int seen = refCount.compareAndExchange(now, now + 1);
            if (seen == now) return true;
            now = seen;
        }
        return false;
    }

    /**
     * Releases a reference without blocking. The last release closes the files on a disk thread: closing a file that a
     * vacuum has replaced makes the kernel free its blocks, which can take a second for a large file.
     */
    @Override
    public void release() {
        if (!decrement()) return;
        try {
            diskThreads.execute(this::close);
        } catch (RejectedExecutionException e) {
            close();
        }
    }

    /** Like {@link #release}, but closes the files on the calling thread if this was the last reference. */
    void releaseAndClose() {
        if (decrement()) close();
    }

    /** Decrements the reference count and returns whether it reached zero. */
    private boolean decrement() {
        int remaining = refCount.decrementAndGet();
        if (remaining < 0)
            throw new IllegalStateException(
                    "generation of " + datPath + " was released more times than it was acquired");
        return remaining == 0;
    }

    private void close() {
        index.close();
        for (DiskFile file : new DiskFile[] {dat, idx}) {
            try {
                file.close();
            } catch (IOException e) {
                LOG.warn("failed to close {}: {}", datPath, e.getMessage());
            }
        }
    }
}
