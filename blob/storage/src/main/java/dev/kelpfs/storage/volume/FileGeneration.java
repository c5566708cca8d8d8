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
 * The open files and the index that belong together. A reader acquires the generation before it looks up a key and
 * releases it when the bytes are copied or sent. Unmounting, deleting and vacuum replace it, and the last one to
 * release it closes the files. So a descriptor is never closed, and its number never reused for another file, while a
 * reader uses it.
 */
final class FileGeneration implements RecordFile {
    private static final Logger LOG = LoggerFactory.getLogger(FileGeneration.class);

    final DiskFile dat;
    final DiskFile idx;
    final Path datPath;
    final NeedleIndex index;
    final RecordVersion version;
    /** Increases by one with each vacuum. */
    final int revision;

    private final Executor diskThreads;

    /** The order of the rows of the index file; null until it was determined. */
    private volatile AppendTimes.@Nullable Order order;

    /** Number of readers, plus one while it is the volume's current generation; 0 if closed. */
    private final AtomicInteger holders = new AtomicInteger(1);

    /** @param diskThreads close the files if the last reader must not wait for that */
    FileGeneration(
            DiskFile dat, DiskFile idx, Path datPath, NeedleIndex index, RecordVersion version, int revision, Executor diskThreads) {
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

    AppendTimes.@Nullable Order order() {
        return order;
    }

    void order(AppendTimes.Order found) {
        order = found;
    }

    /** Returns false if it is closed already. */
    boolean acquire() {
        int now = holders.get();
        while (now > 0) {
            int seen = holders.compareAndExchange(now, now + 1);
            if (seen == now) return true;
            now = seen;
        }
        return false;
    }

    /**
     * Never waits for the disk. The last reader of a file that a vacuum has replaced has the disk's threads close it: the kernel frees the
     * space of the file then, which takes a second for a large one.
     */
    @Override
    public void release() {
        if (!leave()) return;
        try {
            diskThreads.execute(this::close);
        } catch (RejectedExecutionException busy) {
            close();
        }
    }

    /** The same for callers that may wait: if nobody else holds the files, they are closed afterwards. */
    void releaseAndClose() {
        if (leave()) close();
    }

    /** Returns true if nobody holds the files any more. */
    private boolean leave() {
        int left = holders.decrementAndGet();
        if (left < 0) throw new IllegalStateException("generation of " + datPath + " was released more times than it was acquired");
        return left == 0;
    }

    private void close() {
        index.close();
        for (DiskFile file : new DiskFile[] {dat, idx}) {
            try {
                file.close();
            } catch (IOException failed) {
                LOG.warn("failed to close {}: {}", datPath, failed.getMessage());
            }
        }
    }
}
