package dev.kelpfs.master.topology;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;

/**
 * Estimates a volume's size as its last reported size plus the bytes assigned to writers since then (pending bytes).
 * Each report subtracts the bytes written from the pending bytes and halves the remainder. Thread-safe.
 *
 * <p>Files of unknown size count as 1 MiB each, capped in total at a quarter of the size limit, so that unused file ids
 * cannot make a volume look full. Source: docs/protocol/master.md, Writable volumes.
 */
final class VolumeLoad {
    static final long UNHINTED_BYTES = 1 << 20;

    private static final int UNHINTED_SHARE = 4;
    /**
     * Window for deduplicating size reports from a volume's replicas. Only the first report in the window reduces the
     * pending bytes.
     */
    private static final long SAME_REPORT_NANOS = TimeUnit.SECONDS.toNanos(2);

    // Field updaters instead of atomics, because there may be millions of volumes.
    private static final AtomicLongFieldUpdater<VolumeLoad> PENDING =
            AtomicLongFieldUpdater.newUpdater(VolumeLoad.class, "pendingBytes");
    private static final AtomicLongFieldUpdater<VolumeLoad> ASSIGNED =
            AtomicLongFieldUpdater.newUpdater(VolumeLoad.class, "assignedFiles");

    private volatile long pendingBytes;
    private volatile long assignedFiles;
    private volatile long reportedBytes;

    // Guarded by the topology lock.
    private boolean reported;
    private long lastReportNanos;
    private int compactRevision;

    /**
     * Adds the expected size of newly assigned files.
     *
     * @param hintBytes expected size of one file, or 0 if unknown
     * @return whether the pending bytes went from zero to non-zero
     */
    boolean addPending(long files, long hintBytes, long limitBytes) {
        ASSIGNED.addAndGet(this, files);
        if (hintBytes > 0) return PENDING.getAndAdd(this, saturatedProduct(files, hintBytes)) == 0;
        if (pendingBytes >= limitBytes / UNHINTED_SHARE) return false;
        return PENDING.getAndAdd(this, Math.min(saturatedProduct(files, UNHINTED_BYTES), limitBytes / UNHINTED_SHARE))
                == 0;
    }

    /** Returns the number of files assigned since this master became leader. */
    long assignedFiles() {
        return assignedFiles;
    }

    /** Returns the reported size plus the pending bytes. */
    long estimateBytes() {
        return Math.max(0, reportedBytes + pendingBytes);
    }

    /** Returns the number of bytes that have been assigned but not yet reported as written. */
    long pendingBytes() {
        return pendingBytes;
    }

    /** Returns whether the volume has any pending bytes. */
    boolean hasPending() {
        return pendingBytes > 0;
    }

    void report(long bytes, int revision, long nowNanos) {
        if (reported && revision != compactRevision) {
            pendingBytes = 0;
            reportedBytes = bytes;
        } else if (reported && nowNanos - lastReportNanos < SAME_REPORT_NANOS) {
            reportedBytes = Math.max(reportedBytes, bytes);
            return;
        } else {
            long written = bytes - reportedBytes;
            PENDING.updateAndGet(this, pending -> Math.max(0, pending - written) / 2);
            reportedBytes = bytes;
        }
        reported = true;
        compactRevision = revision;
        lastReportNanos = nowNanos;
    }

    /** Lowers the reported size ahead of the next report. */
    void shrink(long bytes) {
        reportedBytes = Math.min(reportedBytes, bytes);
    }

    private static long saturatedProduct(long files, long bytes) {
        long high = Math.multiplyHigh(files, bytes);
        long low = files * bytes;
        // Saturate at Long.MAX_VALUE / 4, so that the volume counts as full long before the sum can overflow.
        return high != 0 || low < 0 || low > Long.MAX_VALUE / 4 ? Long.MAX_VALUE / 4 : low;
    }
}
