package dev.kelpfs.storage.scrub;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.throttle.WorkCancelledException;
import dev.kelpfs.storage.volume.PinnedFiles;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Checks live volumes for corruption without blocking reads or writes. Records written during the check are skipped.
 * Thread-safe; calls block on disk I/O for a long time.
 */
public final class Scrub {
    private final Ticker ticker;
    private final Sleeper sleeper;

    /**
     * Creates a scrubber.
     *
     * @param sleeper used to enforce the rate limit
     */
    public Scrub(Ticker ticker, Sleeper sleeper) {
        this.ticker = ticker;
        this.sleeper = sleeper;
    }

    /**
     * Checks one volume.
     *
     * @param bytesPerSecond the read rate limit; 0 for none
     * @param cancelled polled to detect cancellation
     * @throws IOException if a file could not be read for a reason other than corruption
     */
    public ScrubResult run(Volume volume, ScrubDepth depth, long bytesPerSecond, BooleanSupplier cancelled)
            throws IOException {
        Optional<PinnedFiles> found = volume.pinFiles();
        if (found.isEmpty()) return new ScrubResult.Unmounted();
        try (PinnedFiles files = found.get()) {
            ByteRateLimiter.Checkpoint checkpoint = () -> {
                if (cancelled.getAsBoolean() || !files.isMounted()) throw new WorkCancelledException();
            };
            return new ScrubPass(files, new ByteRateLimiter(bytesPerSecond, ticker, sleeper, checkpoint), checkpoint)
                    .run(depth);
        } catch (WorkCancelledException e) {
            return cancelled.getAsBoolean() ? new ScrubResult.Cancelled() : new ScrubResult.Unmounted();
        }
    }
}
