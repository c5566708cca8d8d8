package dev.kelpfs.storage.volume;

import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.storage.volume.AppendLog.UntruncatableTailException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks why a volume is read-only, and updates that state on disk errors. Thread-safe. */
final class VolumeHealth implements DeviceWatch {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeHealth.class);
    private static final int DEVICE_ERROR_THRESHOLD = 3;

    private final VolumeId id;
    private final Path dat;
    private final AtomicInteger deviceErrors = new AtomicInteger();
    /** Written only while synchronized on {@code this}. */
    private volatile ReadOnlyState state;

    private volatile boolean isDiskStalled;

    VolumeHealth(VolumeId id, Path dat, ReadOnlyState state) {
        this.id = id;
        this.dat = dat;
        this.state = state;
    }

    ReadOnlyState state() {
        return state;
    }

    /** Atomically updates the state and returns the new value. */
    synchronized ReadOnlyState change(UnaryOperator<ReadOnlyState> change) {
        state = change.apply(state);
        return state;
    }

    void setDiskLow(boolean low, String reason) {
        if (low == state.has(ReadOnlyCause.DISK_LOW)) return;
        change(now -> low ? now.with(ReadOnlyCause.DISK_LOW, reason) : now.without(ReadOnlyCause.DISK_LOW));
    }

    void setDiskFault(Optional<DiskFault> fault) {
        isDiskStalled =
                fault.filter(known -> known.kind() == DiskFault.Kind.STALLED).isPresent();
        Optional<DiskFault> failure = fault.filter(known -> known.kind() == DiskFault.Kind.FAILED);
        if (failure.isPresent())
            change(now -> now.with(ReadOnlyCause.DISK_FAILED, failure.get().description()));
        else if (state.has(ReadOnlyCause.DISK_FAILED)) change(now -> now.without(ReadOnlyCause.DISK_FAILED));
    }

    /** Returns whether even a write to the page cache is likely to block. */
    boolean isDiskStalled() {
        return isDiskStalled;
    }

    void setBeingReplaced(boolean replaced) {
        change(now -> replaced
                ? now.with(ReadOnlyCause.BEING_REPLACED, "being replaced by a copy from another server")
                : now.without(ReadOnlyCause.BEING_REPLACED));
    }

    @Override
    public <T> T guarded(DiskWork<T> work) throws IOException {
        try {
            T result = work.run();
            deviceWorked();
            return result;
        } catch (UntruncatableTailException e) {
            disableWrites(ReadOnlyCause.STUCK_TAIL, String.valueOf(e.getMessage()));
            throw e;
        } catch (DeviceErrorException e) {
            deviceFailed();
            throw e;
        }
    }

    @Override
    public void deviceWorked() {
        if (deviceErrors.get() != 0) deviceErrors.set(0);
    }

    @Override
    public void deviceFailed() {
        int errors = deviceErrors.incrementAndGet();
        if (errors >= DEVICE_ERROR_THRESHOLD) {
            disableWrites(
                    ReadOnlyCause.DEVICE_ERRORS, dat + ": " + errors + " consecutive device errors; check the disk");
        }
    }

    void disableWrites(ReadOnlyCause cause, String reason) {
        synchronized (this) {
            if (state.has(cause)) return;
            state = state.with(cause, reason);
        }
        LOG.error("volume {} is now read-only: {}", id, reason);
    }
}
