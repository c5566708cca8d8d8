package dev.kelpfs.storage.vacuum;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.ReadOnlyState;
import dev.kelpfs.storage.volume.RewriteLockResult;
import dev.kelpfs.storage.volume.RewriteOwner;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeRewrite;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Vacuums volumes in the steps that a master invokes: {@link #garbageRatio check}, {@link #compact}, then
 * {@link #commit} or {@link #cleanup}. The volume holds the state between steps and has at most one vacuum at a time;
 * unmounting it ends the vacuum.
 *
 * <p>Thread-safe. All methods except the check block on disk I/O for a long time, so call them on a platform thread and
 * do not interrupt it.
 */
public final class Vacuum {
    static final CommitResult NOTHING_COMPACTED =
            new CommitResult.NothingCompacted("compact swap aborted: missing .cpd/.cpx; compact the volume first");

    private static final int MAX_CLAIM_ATTEMPTS = 3;
    private static final Set<ReadOnlyCause> FAILURE_CAUSES = EnumSet.of(
            ReadOnlyCause.CORRUPT,
            ReadOnlyCause.UNWRITABLE,
            ReadOnlyCause.SYNC_FAILED,
            ReadOnlyCause.VANISHED,
            ReadOnlyCause.DEVICE_ERRORS,
            ReadOnlyCause.STUCK_TAIL,
            ReadOnlyCause.HALF_VACUUMED);
    private static final Set<ReadOnlyCause> FAILURE_CAUSES_EXCEPT_CORRUPT = broken(ReadOnlyCause.CORRUPT);
    private static final Set<ReadOnlyCause> MARKED =
            EnumSet.of(ReadOnlyCause.MARKED, ReadOnlyCause.MARKED_CAN_DELETE, ReadOnlyCause.FROZEN);

    private final Ticker ticker;
    private final Sleeper sleeper;

    /**
     * Creates the vacuum service.
     *
     * @param sleeper used to enforce the rate limit
     */
    public Vacuum(Ticker ticker, Sleeper sleeper) {
        this.ticker = ticker;
        this.sleeper = sleeper;
    }

    /** Returns the fraction of bytes that a vacuum would reclaim, from 0 to 1. */
    public double garbageRatio(Volume volume) {
        return volume.stats().garbageRatio();
    }

    /**
     * Writes the live needles to new files next to the old ones, which remain in use. Uncommitted files from an earlier
     * call are deleted first.
     *
     * @throws IOException on a disk error, in which case the new files are deleted
     */
    public CompactResult compact(Volume volume, CompactOptions options, CompactObserver observer) throws IOException {
        Optional<String> rejection = rejectionReason(volume, options);
        if (rejection.isPresent()) return new CompactResult.Rejected(rejection.get());
        for (int i = 0; i < MAX_CLAIM_ATTEMPTS; i++) {
            Compaction compaction = new Compaction(options, observer, ticker, sleeper);
            switch (volume.claimRewrite(compaction)) {
                case RewriteLockResult.Granted(VolumeRewrite rewrite) -> {
                    return compaction.compact(rewrite);
                }
                case RewriteLockResult.Unmounted _ -> {
                    return new CompactResult.Unmounted();
                }
                case RewriteLockResult.Held(RewriteOwner owner) -> {
                    if (!(owner instanceof Compaction other) || !other.endIfReady())
                        return new CompactResult.AlreadyRunning();
                }
            }
        }
        return new CompactResult.AlreadyRunning();
    }

    private static Optional<String> rejectionReason(Volume volume, CompactOptions options) {
        if (volume.tierObject().isPresent())
            return Optional.of(volume + " is in a remote tier; run volume.tier.compact instead");
        Optional<String> broken = failureReason(volume, options);
        if (broken.isPresent() || options.evenIfMarked()) return broken;
        return readOnlyReason(volume, MARKED);
    }

    /** Returns the failure that prevents modifying the volume's files, if any. */
    static Optional<String> failureReason(Volume volume, CompactOptions options) {
        return readOnlyReason(volume, options.dropUnreadable() ? FAILURE_CAUSES_EXCEPT_CORRUPT : FAILURE_CAUSES);
    }

    private static Set<ReadOnlyCause> broken(ReadOnlyCause except) {
        Set<ReadOnlyCause> causes = EnumSet.copyOf(FAILURE_CAUSES);
        causes.remove(except);
        return causes;
    }

    private static Optional<String> readOnlyReason(Volume volume, Set<ReadOnlyCause> causes) {
        ReadOnlyState state = volume.readOnly();
        return state.reasons().entrySet().stream()
                .filter(reason -> causes.contains(reason.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .map(reason -> volume + " is read-only: " + reason);
    }

    /**
     * Copies the writes made since the compaction and replaces the old files with the new ones. Appends and deletions
     * are blocked only while the last MiB is copied and the files are synced. Reads are never blocked; in-flight reads
     * finish on the old files.
     *
     * @throws IOException on a disk error. The volume is then either unchanged or read-only until the next server start
     *     recovers it; no acknowledged data is lost either way
     */
    public CommitResult commit(Volume volume) throws IOException {
        return volume.rewriter().orElse(null) instanceof Compaction compaction
                ? compaction.commit()
                : NOTHING_COMPACTED;
    }

    /**
     * Ends a vacuum that is awaiting its commit, but keeps the compacted files under their temporary names for
     * inspection. The volume keeps using the old files; the next vacuum or server start deletes the compacted files.
     *
     * @return false if there are no compacted files awaiting a commit
     */
    public boolean abandon(Volume volume) {
        return volume.rewriter().orElse(null) instanceof Compaction compaction && compaction.abandon();
    }

    /** Deletes uncommitted vacuum files. A running compaction continues unless its observer has cancelled it. */
    public CleanupResult cleanup(Volume volume) {
        for (int i = 0; i < MAX_CLAIM_ATTEMPTS; i++) {
            Compaction compaction = new Compaction(CompactOptions.DEFAULT, _ -> {}, ticker, sleeper);
            switch (volume.claimRewrite(compaction)) {
                case RewriteLockResult.Granted(VolumeRewrite rewrite) -> {
                    return compaction.removeOldFiles(rewrite);
                }
                case RewriteLockResult.Unmounted _ -> {
                    return new CleanupResult.Clean();
                }
                case RewriteLockResult.Held(RewriteOwner owner) -> {
                    if (!(owner instanceof Compaction other))
                        return new CleanupResult.Committing(volume + " is being rewritten");
                    if (other.cleanUp() instanceof CleanupResult.Committing busy) return busy;
                }
            }
        }
        return new CleanupResult.Clean();
    }

    /** The result of removing a vacuum's files. */
    public sealed interface CleanupResult {
        /** No vacuum files remain. */
        record Clean() implements CleanupResult {}

        /**
         * The files are in use: another caller is waiting for the vacuum, a commit is in progress, or a commit was
         * interrupted after writing its marker and will be completed on the next server start.
         */
        record Committing(String detail) implements CleanupResult {}
    }
}
