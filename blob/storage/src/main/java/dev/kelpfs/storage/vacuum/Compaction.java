package dev.kelpfs.storage.vacuum;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.DiskSpace;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.throttle.WorkCancelledException;
import dev.kelpfs.storage.vacuum.FileSwap.IncompleteSwapException;
import dev.kelpfs.storage.vacuum.Vacuum.CleanupResult;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.RewriteOwner;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeRewrite;
import dev.kelpfs.storage.volume.VolumeRewrite.Ends;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One vacuum of one volume, from compaction through commit or cleanup. Thread-safe. */
final class Compaction implements RewriteOwner {
    /** Maximum number of bytes that the final catch-up round copies while writes are blocked. */
    static final long LAST_ROUND_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);
    /** Maximum number of bytes synced while writes are blocked. */
    private static final long LAST_SYNC_BYTES = 8 << 20;

    private static final int MAX_ROUNDS = 500;

    private enum Phase {
        COMPACTING,
        READY,
        COMMITTING,
        ENDED
    }

    private final CompactOptions options;
    private final CompactObserver observer;
    private final Ticker ticker;
    private final Sleeper sleeper;

    @GuardedBy("this")
    private Phase phase = Phase.COMPACTING;

    /** Cancellation flag. May be set by any thread and is never cleared. */
    private volatile boolean stopRequested;

    /** Confined to the thread that set the current phase. */
    private @Nullable Work work;

    Compaction(CompactOptions options, CompactObserver observer, Ticker ticker, Sleeper sleeper) {
        this.options = options;
        this.observer = observer;
        this.ticker = ticker;
        this.sleeper = sleeper;
    }

    /** The compaction's working state. */
    private static final class Work {
        final VolumeRewrite rewrite;
        final FileSwap swap;

        @Nullable
        CompactedFiles newFiles;

        @Nullable
        IncrementalCopy catchUp;

        @Nullable
        RemovedKeys removed;
        /** True if the new files must be kept when the compaction ends. */
        boolean keepFiles;

        Work(VolumeRewrite rewrite) {
            this.rewrite = rewrite;
            this.swap = new FileSwap(rewrite);
        }
    }

    /** Compacts the volume. Must be called only once. */
    CompactResult compact(VolumeRewrite rewrite) throws IOException {
        Work current = new Work(rewrite);
        work = current;
        boolean ready = false;
        try {
            CompactResult result = copy(current);
            ready = result instanceof CompactResult.Compacted && markReady();
            return ready || !(result instanceof CompactResult.Compacted) ? result : new CompactResult.Cancelled();
        } catch (WorkCancelledException e) {
            return new CompactResult.Cancelled();
        } catch (UnreadableRecordException e) {
            return new CompactResult.Unreadable(e.keyBits(), String.valueOf(e.getMessage()));
        } catch (DiskFullException e) {
            return new CompactResult.NoSpace(String.valueOf(e.getMessage()));
        } finally {
            if (!ready) end(current);
        }
    }

    private CompactResult copy(Work current) throws IOException {
        VolumeRewrite rewrite = current.rewrite;
        checkStopped();
        current.swap.removeLeftovers();
        Ends start = rewrite.ends();
        LiveRecords.Sum live = LiveRecords.sum(rewrite.index(), start.datEnd(), rewrite.version());
        Optional<String> spaceError = checkFreeSpace(rewrite, live);
        if (spaceError.isPresent()) return new CompactResult.NoSpace(spaceError.get());
        CompactedFiles newFiles = CompactedFiles.create(rewrite, live.bytes(), options.preallocateBytes());
        current.newFiles = newFiles;
        RecordSource source = new RecordSource(rewrite.dat(), rewrite.files().dat(), rewrite.version(), start.datEnd());
        RecordCopier copier = new RecordCopier(source, newFiles);
        ByteRateLimiter rate = rate();
        // A corrupt volume accepts no writes, so rows that point past the end of the data are not new appends. Treat
        // them as live, so that their loss is reported.
        long liveEnd = rewrite.volume().readOnly().has(ReadOnlyCause.CORRUPT) ? Long.MAX_VALUE : start.datEnd();
        RemovedKeys removed = RemovedKeys.begin(rewrite);
        current.removed = removed;
        LiveRecordCopy copy = new LiveRecordCopy(
                rewrite, copier, newFiles.index(), removed, start, liveEnd, options.dropUnreadable());
        copy.run(rate, observer, this::checkStopped);
        removed.addDeleted(rewrite.index());
        newFiles.sync();
        current.swap.syncDirectories();
        new CompactionVerifier(rewrite, newFiles, rate, this::checkStopped).run(liveEnd, copy.skipped());
        current.catchUp = new IncrementalCopy(rewrite, source, copier, newFiles, removed, start);
        LOG.info(
                "{}: copied {} needles, reducing {} bytes to {}; skipped {} expired and {} unreadable needles",
                rewrite.volume(),
                copy.copied(),
                start.datEnd(),
                newFiles.ends().datEnd(),
                copy.expired(),
                copy.dropped());
        return new CompactResult.Compacted(
                copy.copied(), copy.expired(), copy.dropped(), newFiles.ends().datEnd());
    }

    /**
     * Checks that the disk has space for the compacted files. Only live data is counted, so that a nearly full disk can
     * be reclaimed by deleting files and vacuuming.
     */
    private Optional<String> checkFreeSpace(VolumeRewrite rewrite, LiveRecords.Sum live) throws IOException {
        DiskSpace space = rewrite.disk().space(rewrite.files().dataDirectory());
        long needed = Math.max(options.preallocateBytes(), live.bytes() + live.records() * IndexRow.BYTES);
        if (space.freeBytes() >= needed) return Optional.empty();
        return Optional.of("vacuuming " + rewrite.volume() + " needs " + needed + " free bytes, but only "
                + space.freeBytes() + " are available; free up space or move volumes elsewhere");
    }

    private ByteRateLimiter rate() {
        return new ByteRateLimiter(options.bytesPerSecond(), ticker, sleeper, this::checkStopped);
    }

    private void checkStopped() throws WorkCancelledException {
        if (stopRequested || observer.isCancelled()) throw new WorkCancelledException();
    }

    private void checkUnmounting() throws WorkCancelledException {
        if (stopRequested) throw new WorkCancelledException();
    }

    /** Commits the new files, if they are ready. */
    CommitResult commit() throws IOException {
        Work current;
        synchronized (this) {
            current = work;
            if (phase == Phase.ENDED || current == null) return Vacuum.NOTHING_COMPACTED;
            if (phase != Phase.READY) return new CommitResult.StillRunning();
            phase = Phase.COMMITTING;
        }
        boolean kept = false;
        try {
            CommitResult result = commit(current);
            boolean retry = result instanceof CommitResult.Outpaced || result instanceof CommitResult.Rejected;
            kept = retry && markReady();
            return result;
        } catch (WorkCancelledException e) {
            return new CommitResult.Rejected(current.rewrite.volume() + " is being unmounted");
        } catch (UnreadableRecordException e) {
            return new CommitResult.Unreadable(e.keyBits(), String.valueOf(e.getMessage()));
        } catch (DiskFullException e) {
            return new CommitResult.NoSpace(String.valueOf(e.getMessage()));
        } catch (IncompleteSwapException e) {
            current.keepFiles = true;
            throw e;
        } finally {
            if (!kept) end(current);
        }
    }

    private CommitResult commit(Work current) throws IOException {
        CompactedFiles newFiles = current.newFiles;
        IncrementalCopy catchUp = current.catchUp;
        if (newFiles == null || catchUp == null)
            throw new IllegalStateException("cannot commit without compacted files");
        if (!newFiles.exist()) {
            return new CommitResult.NothingCompacted(
                    "compact swap aborted: missing .cpd/.cpx of " + current.rewrite.volume());
        }
        ByteRateLimiter limited = new ByteRateLimiter(options.bytesPerSecond(), ticker, sleeper, this::checkUnmounting);
        ByteRateLimiter unlimited = new ByteRateLimiter(0, ticker, sleeper, this::checkUnmounting);
        long gapBefore = Long.MAX_VALUE;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            checkUnmounting();
            Ends now = current.rewrite.ends();
            long gap = catchUp.gapBytes(now);
            if (gap > LAST_ROUND_BYTES) {
                // If the throttled rate does not shrink the gap enough, the copy would never catch up, so run this
                // round unthrottled.
                catchUp.round(now, gap > gapBefore / 2 ? unlimited : limited);
                gapBefore = gap;
            }
            if (newFiles.unsyncedBytes() > LAST_SYNC_BYTES) newFiles.sync();
            if (gap > LAST_ROUND_BYTES) continue;
            Optional<CommitResult> result =
                    current.rewrite.withWriteLock(() -> lastRound(current, newFiles, catchUp, unlimited));
            if (result.isEmpty()) continue;
            if (result.get() instanceof CommitResult.Committed committed) {
                current.swap.finish();
                if (current.removed != null) current.removed.save(committed.datBytes());
            }
            return result.get();
        }
        return new CommitResult.Outpaced(
                "vacuum cannot keep up with writes to " + current.rewrite.volume() + "; retry later");
    }

    private Optional<CommitResult> lastRound(
            Work current, CompactedFiles newFiles, IncrementalCopy catchUp, ByteRateLimiter unlimited)
            throws IOException {
        Volume volume = current.rewrite.volume();
        Ends now = current.rewrite.ends();
        if (catchUp.gapBytes(now) > LAST_ROUND_BYTES) return Optional.empty();
        Optional<String> failed = Vacuum.failureReason(volume, options);
        if (failed.isPresent()) return Optional.of(new CommitResult.Rejected(failed.get()));
        catchUp.round(now, unlimited);
        newFiles.sync();
        boolean wasReadOnly = !volume.readOnly().isWritable();
        current.swap.install(newFiles);
        current.keepFiles = true;
        LOG.info(
                "{}: vacuumed from {} to {} bytes",
                volume,
                now.datEnd(),
                newFiles.ends().datEnd());
        return Optional.of(new CommitResult.Committed(
                wasReadOnly, newFiles.ends().datEnd(), volume.stats().revision()));
    }

    /**
     * Stops the compaction and deletes its uncommitted files, waiting for any thread that is using them. A compaction
     * whose caller is still waiting is left running, because that caller owns the files; it may be another master, or
     * this server reacting to a full disk.
     */
    CleanupResult cleanUp() {
        Phase now;
        synchronized (this) {
            now = phase;
        }
        if (now == Phase.COMMITTING) return new CleanupResult.Committing("the vacuum is being committed");
        if (now == Phase.COMPACTING && !observer.isCancelled()) {
            return new CleanupResult.Committing(
                    "another caller is waiting for a running vacuum, which will remove its own files if it fails");
        }
        stop();
        return new CleanupResult.Clean();
    }

    /** Deletes files left by an earlier compaction. Call at most once, in place of {@link #compact}. */
    CleanupResult removeOldFiles(VolumeRewrite rewrite) {
        Work current = new Work(rewrite);
        current.keepFiles = rewrite.disk().exists(rewrite.files().compactionCommit());
        end(current);
        return current.keepFiles
                ? new CleanupResult.Committing("commit marker "
                        + rewrite.files().compactionCommit() + " exists, so the vacuum was already committed")
                : new CleanupResult.Clean();
    }

    /** Ends the compaction if it is awaiting its commit. Returns false if it is still running. */
    boolean endIfReady() {
        return endIfReady(false) || hasEnded();
    }

    /** Ends the compaction without deleting its files, if it is awaiting its commit. */
    boolean abandon() {
        return endIfReady(true);
    }

    private boolean endIfReady(boolean keepFiles) {
        Work current;
        synchronized (this) {
            if (phase != Phase.READY) return false;
            phase = Phase.COMMITTING;
            current = work;
        }
        if (current == null) throw new IllegalStateException("compaction is ready but has no files");
        current.keepFiles |= keepFiles;
        end(current);
        return true;
    }

    private synchronized boolean hasEnded() {
        return phase == Phase.ENDED;
    }

    @Override
    public void stop() {
        stopRequested = true;
        if (endIfReady()) return;
        boolean interrupted = false;
        synchronized (this) {
            while (phase != Phase.ENDED) {
                try {
                    wait();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
    }

    /** Marks the compaction as ready, or returns false if it was cancelled. */
    private synchronized boolean markReady() {
        if (stopRequested) return false;
        phase = Phase.READY;
        return true;
    }

    private void end(Work current) {
        try {
            if (current.newFiles != null) current.newFiles.close();
            if (!current.keepFiles) current.swap.removeNewFiles();
        } catch (IOException e) {
            LOG.warn(
                    "{}: failed to delete vacuum files; they will be removed by the next vacuum or restart: {}",
                    current.rewrite.volume(),
                    e.getMessage());
        } finally {
            current.rewrite.close();
            synchronized (this) {
                phase = Phase.ENDED;
                notifyAll();
            }
        }
    }
}
