package dev.kelpfs.volume;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactObserver;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reclaims the space of deleted files on a full disk. Masters vacuum only writable volumes, because a read-only volume
 * may be in transit to another server. All volumes on a full disk are read-only, so without this class the disk would
 * stay full even after files are deleted.
 */
final class FullDiskVacuum {
    private static final Logger LOG = LoggerFactory.getLogger(FullDiskVacuum.class);
    private static final double MIN_GARBAGE_RATIO = 0.1;

    private final Store store;
    private final Vacuum vacuum;
    private final CompactOptions options;

    /**
     * Creates the vacuum.
     *
     * @param bytesPerSecond the read rate limit; 0 for none
     */
    FullDiskVacuum(Store store, long bytesPerSecond, Ticker ticker) {
        this.store = store;
        this.vacuum = new Vacuum(ticker, Sleeper.sleeping());
        this.options = CompactOptions.DEFAULT.withRateLimit(bytesPerSecond);
    }

    boolean isNeeded() {
        return store.volumes().stream().anyMatch(FullDiskVacuum::needsSpace);
    }

    /**
     * Vacuums the volumes one at a time, starting with those that need the least free space.
     *
     * @param stopping polled to detect shutdown
     */
    void run(BooleanSupplier stopping) {
        List<Volume> waiting = store.volumes().stream()
                .filter(FullDiskVacuum::needsSpace)
                .sorted(Comparator.comparingDouble(volume ->
                        volume.stats().datBytes() * (1 - volume.stats().garbageRatio())))
                .toList();
        for (Volume volume : waiting) {
            if (stopping.getAsBoolean()) return;
            try {
                if (tryVacuum(volume, stopping)) store.checkSpace();
            } catch (IOException e) {
                LOG.warn("failed to vacuum {} on a full disk", volume, e);
            }
        }
    }

    private static boolean needsSpace(Volume volume) {
        return volume.readOnly().reasons().keySet().equals(Set.of(ReadOnlyCause.DISK_LOW))
                && volume.stats().garbageRatio() >= MIN_GARBAGE_RATIO;
    }

    private boolean tryVacuum(Volume volume, BooleanSupplier stopping) throws IOException {
        CompactResult compacted = vacuum.compact(volume, options, new CompactObserver() {
            @Override
            public void processed(long sourceBytes) {}

            @Override
            public boolean isCancelled() {
                return stopping.getAsBoolean();
            }
        });
        if (compacted instanceof CompactResult.NoSpace(var detail)) {
            LOG.warn(
                    "cannot reclaim the space of deleted files in {}: {}; move a volume to another server",
                    volume,
                    detail);
            return false;
        }
        if (!(compacted instanceof CompactResult.Compacted)) {
            LOG.debug("skipped vacuum of {} on a full disk: {}", volume, compacted);
            return false;
        }
        if (!stopping.getAsBoolean()
                && vacuum.commit(volume) instanceof CommitResult.Committed(var _, long datBytes, var _)) {
            LOG.info("vacuumed {} because its disk is full; new size is {} bytes", volume, datBytes);
            return true;
        }
        vacuum.cleanup(volume);
        return false;
    }
}
