package dev.kelpfs.volume.admin;

import static dev.kelpfs.volume.grpc.CallResponses.failed;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactObserver;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import dev.kelpfs.storage.vacuum.Vacuum.CleanupResult;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.grpc.LongTaskThreads;
import dev.kelpfs.volume.metrics.VacuumMetrics;
import dev.kelpfs.wire.volume.VacuumVolumeCheckRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCheckResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCleanupRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCleanupResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCommitRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCommitResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCompactRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCompactResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The vacuum steps that masters invoke: check, compact, commit and cleanup.
 *
 * <p>Source: docs/protocol/volume-server.md, Vacuum steps. Unlike in SeaweedFS, an unreadable live record aborts the
 * vacuum, so that it can be repaired from another replica.
 */
public final class VacuumRpcs {
    private static final Logger LOG = LoggerFactory.getLogger(VacuumRpcs.class);
    private static final int MAX_CONCURRENT = 8;
    /** Number of source bytes between progress messages. */
    private static final long PROGRESS_INTERVAL_BYTES = 128L << 20;

    private final Store store;
    private final Vacuum vacuum;
    private final long bytesPerSecond;
    private final BooleanSupplier stopping;
    private final VacuumMetrics metrics;
    private final Ticker ticker;
    private final LongTaskThreads threads = new LongTaskThreads("vacuum steps are", MAX_CONCURRENT);

    /**
     * Creates the handler.
     *
     * @param bytesPerSecond the read rate limit per vacuum; 0 for none
     * @param stopping true during shutdown, when no vacuum is committed
     */
    public VacuumRpcs(
            Store store, long bytesPerSecond, BooleanSupplier stopping, VacuumMetrics metrics, Ticker ticker) {
        this.store = store;
        this.vacuum = new Vacuum(ticker, Sleeper.sleeping());
        this.ticker = ticker;
        this.bytesPerSecond = bytesPerSecond;
        this.stopping = stopping;
        this.metrics = metrics;
    }

    VacuumVolumeCheckResponse check(VacuumVolumeCheckRequest request) throws StatusException {
        double ratio = vacuum.garbageRatio(mounted(request.getVolumeId()));
        return VacuumVolumeCheckResponse.newBuilder().setGarbageRatio(ratio).build();
    }

    /**
     * Compacts the volume and reports progress.
     *
     * @param cancelled polled to detect cancellation
     */
    void compact(
            VacuumVolumeCompactRequest request,
            Consumer<VacuumVolumeCompactResponse> progress,
            BooleanSupplier cancelled)
            throws StatusException, IOException {
        Volume volume = mounted(request.getVolumeId());
        CompactOptions options = CompactOptions.DEFAULT
                .preallocating(Math.max(0, request.getPreallocate()))
                .withRateLimit(bytesPerSecond);
        long startNanos = ticker.nanos();
        boolean done = false;
        CompactResult result;
        try {
            result = threads.run(
                    threadName(volume), () -> vacuum.compact(volume, options, new Reporter(progress, cancelled)));
            done = result instanceof CompactResult.Compacted;
        } finally {
            metrics.compacted(done, ticker.nanos() - startNanos);
        }
        switch (result) {
            case CompactResult.Compacted(long copied, long expired, long dropped, long datBytes) ->
                LOG.debug("compacted volume {} to {} bytes and {} files", volume.id(), datBytes, copied);
            case CompactResult.AlreadyRunning _ ->
                throw failed("volume " + volume.id()
                        + " is already being vacuumed by another caller; retry when that finishes");
            case CompactResult.Rejected(var reason) ->
                throw failed("cannot compact volume " + volume.id() + ": " + reason);
            case CompactResult.NoSpace(var detail) -> throw failed("not enough free space: " + detail);
            case CompactResult.Unreadable(long keyBits, var detail) ->
                throw failed("cannot compact volume " + volume.id() + ": " + detail);
            case CompactResult.Cancelled _ ->
                throw Status.CANCELLED
                        .withDescription("vacuum of volume " + volume.id() + " was cancelled")
                        .asException();
            case CompactResult.Unmounted _ ->
                throw volumeNotFound("volume " + volume.id() + " was unmounted concurrently, not found");
        }
    }

    /**
     * Commits a compaction.
     *
     * @return the volume size after the commit, and whether the volume has remained read-only
     */
    VacuumVolumeCommitResponse commit(VacuumVolumeCommitRequest request) throws StatusException, IOException {
        Volume volume = mounted(request.getVolumeId());
        if (stopping.getAsBoolean())
            throw failed("server is shutting down; volume " + volume.id() + " was left unchanged");
        long startNanos = ticker.nanos();
        boolean done = false;
        CommitResult result;
        try {
            result = threads.run(threadName(volume), () -> vacuum.commit(volume));
            done = result instanceof CommitResult.Committed;
        } finally {
            metrics.committed(done, ticker.nanos() - startNanos);
        }
        // Writes may be waiting for the freed space.
        if (done) store.checkSpace();
        return switch (result) {
            case CommitResult.Committed(boolean wasReadOnly, long datBytes, int revision) ->
                VacuumVolumeCommitResponse.newBuilder()
                        .setIsReadOnly(wasReadOnly && !volume.readOnly().isWritable())
                        .setVolumeSize(datBytes)
                        .build();
            case CommitResult.NothingCompacted(var detail) -> throw failed(detail);
            case CommitResult.StillRunning _ ->
                throw failed("volume " + volume.id() + " is still being compacted; retry later");
            case CommitResult.Rejected(var reason) -> throw failed(reason);
            case CommitResult.Outpaced(var detail) -> throw failed(detail);
            case CommitResult.Unreadable(long keyBits, var detail) -> throw failed(detail);
            case CommitResult.NoSpace(var detail) -> throw failed(detail);
        };
    }

    VacuumVolumeCleanupResponse cleanup(VacuumVolumeCleanupRequest request) throws StatusException, IOException {
        Volume volume = mounted(request.getVolumeId());
        switch (threads.run(threadName(volume), () -> vacuum.cleanup(volume))) {
            case CleanupResult.Clean _ -> LOG.debug("volume {} has no remaining vacuum files", volume.id());
            case CleanupResult.Committing(var detail) -> throw failed(detail);
        }
        return VacuumVolumeCleanupResponse.getDefaultInstance();
    }

    /** Sends progress messages. Confined to the compacting thread. */
    private static final class Reporter implements CompactObserver {
        private static final OperatingSystemMXBean OS_BEAN = ManagementFactory.getOperatingSystemMXBean();

        private final Consumer<VacuumVolumeCompactResponse> progress;
        private final BooleanSupplier cancelled;
        private long reportedBytes;

        Reporter(Consumer<VacuumVolumeCompactResponse> progress, BooleanSupplier cancelled) {
            this.progress = progress;
            this.cancelled = cancelled;
        }

        @Override
        public void processed(long sourceBytes) {
            if (sourceBytes - reportedBytes <= PROGRESS_INTERVAL_BYTES) return;
            reportedBytes = sourceBytes;
            double load = Math.max(0, OS_BEAN.getSystemLoadAverage()) / OS_BEAN.getAvailableProcessors();
            progress.accept(VacuumVolumeCompactResponse.newBuilder()
                    .setProcessedBytes(sourceBytes)
                    .setLoadAvg1M((float) load)
                    .build());
        }

        @Override
        public boolean isCancelled() {
            return cancelled.getAsBoolean();
        }
    }

    private static String threadName(Volume volume) {
        return "kelp-vacuum-" + volume.id();
    }

    private Volume mounted(int id) throws StatusException {
        VolumeId volume = new VolumeId(id);
        return store.volume(volume).orElseThrow(() -> volumeNotFound("volume id " + volume + " is not found"));
    }
}
