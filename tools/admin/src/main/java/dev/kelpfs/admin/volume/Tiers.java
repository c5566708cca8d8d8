package dev.kelpfs.admin.volume;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.config.TierBackend;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.step.StepFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Selects volumes and moves them to a remote tier or back. Changes need the admin lock. A volume that fails does not stop
 * the others. Thread-safe; all calls block.
 */
public record Tiers(Admin admin, Reporter reporter) {
    private static final double PERCENT = 100;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_POLLS = 100;

    /**
     * Returns a filter for the volumes that are nearly full and idle.
     *
     * @param fullPercent minimum size, as a percentage of the size limit
     */
    public Predicate<ReplicatedVolume> fullAndIdle(double fullPercent, Duration quietFor)
            throws CommandException, ServerCallException {
        if (!(fullPercent >= 0 && fullPercent <= PERCENT))
            throw new CommandException("-fullPercent must be between 0 and 100, got " + fullPercent);
        if (quietFor.isNegative()) throw new CommandException("-quietFor must not be negative, got " + quietFor);
        double minBytes = (admin.masters().volumeList().getVolumeSizeLimitMb() << 20) / PERCENT * fullPercent;
        long latest = admin.clock().instant().minus(quietFor).getEpochSecond();
        return volume -> volume.replicas().stream()
                .allMatch(replica -> replica.bytes() >= minBytes && replica.modifiedEpochSeconds() <= latest);
    }

    /** Returns whether any replica of the volume is tiered. */
    public static boolean isTiered(ReplicatedVolume volume) {
        return volume.replicas().stream().anyMatch(VolumeReplica::tiered);
    }

    /** Returns whether the replicas disagree on where the data is, as they do after an interrupted change. */
    public static boolean isMixed(ReplicatedVolume volume) {
        return volume.replicas().stream()
                        .map(replica -> replica.info().getRemoteStorageKey())
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns whether a tiered volume has at least this fraction of garbage, or its last change was interrupted. */
    public static boolean needsCompaction(ReplicatedVolume volume, double garbageThreshold) {
        return isTiered(volume)
                && (isMixed(volume)
                        || volume.replicas().stream()
                                .anyMatch(replica ->
                                        replica.info().getDeletedByteCount() >= garbageThreshold * replica.bytes()));
    }

    /** See {@link TierChange#upload}. */
    public void upload(List<ReplicatedVolume> volumes, String backend, boolean keepsLocal)
            throws CommandException, ServerCallException, InterruptedException {
        String name = TierBackend.fullName(backend);
        each(volumes, "uploading", "uploaded", change -> change.upload(name, keepsLocal), true);
    }

    /** See {@link TierChange#download}. */
    public void download(List<ReplicatedVolume> volumes)
            throws CommandException, ServerCallException, InterruptedException {
        each(volumes, "downloading", "downloaded", TierChange::download, false);
    }

    /** See {@link TierChange#compact}. */
    public void compact(List<ReplicatedVolume> volumes)
            throws CommandException, ServerCallException, InterruptedException {
        each(volumes, "compacting", "compacted", TierChange::compact, true);
    }

    @FunctionalInterface
    private interface Operation {
        void run(TierChange change) throws StepFailedException;
    }

    private void each(
            List<ReplicatedVolume> volumes, String label, String done, Operation operation, boolean endsTiered)
            throws CommandException, ServerCallException, InterruptedException {
        List<String> failures = new ArrayList<>();
        try (ProgressMeter progress = reporter.progress(label, "volumes").withTotal(volumes.size(), 0)) {
            for (ReplicatedVolume selected : volumes) {
                admin.requireLock();
                // The previous volume may have taken hours.
                ReplicatedVolume volume = ClusterLookup.volume(
                        admin.masters().cluster(), selected.id().value());
                try {
                    operation.run(
                            new TierChange(volume, admin.channels(), admin.random(), admin.lock()::confirm, progress));
                    awaitTopologyUpdate(volume, endsTiered);
                    reporter.message(done + " volume " + volume.id());
                } catch (StepFailedException e) {
                    failures.add(String.valueOf(e.getMessage()));
                }
                progress.add(1, 0);
            }
        }
        CommandException.throwIfAny(failures);
    }

    /** Waits a bounded time for the master to reflect a change, so that the next command does not plan on the old state. */
    private void awaitTopologyUpdate(ReplicatedVolume before, boolean endsTiered)
            throws ServerCallException, InterruptedException {
        for (int polls = 0; polls < MAX_POLLS; polls++) {
            ClusterView cluster = admin.masters().cluster();
            boolean isReflected = cluster.volume(before.id())
                    .filter(now -> now.replicas().size() >= before.replicas().size())
                    .filter(now -> !isMixed(now) && isTiered(now) == endsTiered)
                    .isPresent();
            if (isReflected) return;
            admin.ticker().sleep(POLL_INTERVAL);
        }
    }
}
