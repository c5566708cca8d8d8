package dev.kelpfs.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.DiskSpace;
import dev.kelpfs.storage.volume.AppendSpace;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeStats;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Keeps enough of a disk free to vacuum any one of its volumes, so that deleting files always frees space. Each reading
 * of the free space yields a budget that appends draw on, so no writer can outrun the check. Thread-safe.
 *
 * <p>Source: docs/storage.md, Vacuum reserve.
 */
final class VacuumReserve implements AppendSpace {
    /** At least what a record takes besides its body: header, checksum, timestamp, padding and index row. */
    private static final int RECORD_OVERHEAD_BYTES = 56;

    /** The margin is for deletion markers, and for the metadata of other servers on the disk. */
    private static final int MARGIN_PERCENT = 2;

    private static final long MAX_MARGIN_BYTES = 256 << 20;

    /** How long the disk waits for space for a rejected append, before it accepts smaller ones again. */
    private static final Duration REJECTION_PERIOD = Duration.ofMinutes(1);

    private final Collection<Volume> volumes;
    private final Ticker ticker;
    private final Runnable check;

    /** The total sizes of the appends that have begun and ended. {@link #limit} applies to the former. */
    private final AtomicLong begun = new AtomicLong();

    private final AtomicLong ended = new AtomicLong();
    private volatile long limit;
    private volatile boolean isEnabled = true;
    private volatile boolean isReached;
    private volatile long bytes;
    private volatile long borrowedBytes;

    /** The size of the largest append that was rejected since the reserve was reached. */
    @GuardedBy("this")
    private long rejectedBytes;

    @GuardedBy("this")
    private long rejectedNanos;

    /**
     * Creates the reserve.
     *
     * @param volumes a live view of the disk's volumes
     * @param check calls {@link #measure}, and applies {@link #isReached} to the volumes
     */
    VacuumReserve(Collection<Volume> volumes, Ticker ticker, Runnable check) {
        this.volumes = volumes;
        this.ticker = ticker;
        this.check = check;
    }

    void setEnabled(boolean value) {
        isEnabled = value;
    }

    /** Returns whether the disk must take no writes. */
    boolean isReached() {
        return isEnabled && isReached;
    }

    /** Returns the size of the reserve at the last reading. */
    long bytes() {
        return bytes;
    }

    /** Returns roughly what running vacuums occupied at the last reading, and will free again. */
    long borrowedBytes() {
        return borrowedBytes;
    }

    @Override
    public Admission begin(long bodyBytes, boolean mayBlock) {
        long needed = bodyBytes + RECORD_OVERHEAD_BYTES;
        if (tryBegin(needed)) return Admission.ADMITTED;
        if (!mayBlock) return Admission.WOULD_BLOCK;
        check.run();
        if (tryBegin(needed)) return Admission.ADMITTED;
        synchronized (this) {
            isReached = true;
            rejectedBytes = Math.max(rejectedBytes, needed);
            rejectedNanos = ticker.nanos();
        }
        check.run();
        return Admission.REJECTED;
    }

    private boolean tryBegin(long needed) {
        if (begun.addAndGet(needed) <= limit || !isEnabled) return true;
        begun.addAndGet(-needed);
        return false;
    }

    @Override
    public void end(long bodyBytes) {
        ended.addAndGet(bodyBytes + RECORD_OVERHEAD_BYTES);
    }

    /** Renews the budget from a fresh reading of the disk. */
    synchronized void measure(Supplier<DiskSpace> reading) {
        // Taken first, so that an append in progress counts against the budget even if the reading misses it.
        long written = ended.get();
        DiskSpace space = reading.get();
        long largest = 0;
        long borrowed = 0;
        for (Volume volume : volumes) {
            long live = volume.tierObject().isEmpty() ? liveBytes(volume.stats()) : 0;
            largest = Math.max(largest, live);
            if (volume.rewriter().isPresent()) borrowed += live;
        }
        borrowedBytes = borrowed;
        long margin = Math.min(MAX_MARGIN_BYTES, space.totalBytes() / 100 * MARGIN_PERCENT);
        bytes = largest + margin;
        // An appended byte takes free space, and may also add to the largest volume.
        long measured = written + (space.freeBytes() - bytes) / 2;
        // A running vacuum only borrows its space.
        limit = borrowed > 0 ? Math.max(limit, measured) : measured;
        if (ticker.since(rejectedNanos).compareTo(REJECTION_PERIOD) >= 0) rejectedBytes = 0;
        // The hysteresis keeps the volumes from flapping between read-only and writable.
        isReached = limit - written <= (isReached ? rejectedBytes + margin / 2 : 0);
        if (!isReached) rejectedBytes = 0;
    }

    private static long liveBytes(VolumeStats stats) {
        return stats.fileBytes() - stats.deletedBytes() + (stats.files() - stats.deleted()) * RECORD_OVERHEAD_BYTES;
    }
}
