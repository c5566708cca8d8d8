package dev.kelpfs.volume.file;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Appends records to volumes; all file writes go through this class. On an event loop, {@link #start} tries immediately
 * and, while another write holds the volume lock, retries after the loop has served other connections. After
 * {@value #MAX_LOOP_NANOS} ns, or if the volume syncs every write, a virtual thread calls {@link #append}, which blocks
 * on the lock. Writes already on a virtual thread call {@link #append} directly. Thread-safe.
 *
 * <p>A write to a frozen disk blocks its thread, and cannot be made non-blocking. A server with several disks therefore
 * never writes on an event loop or a virtual thread, which would stall the requests for its healthy disks.
 */
final class RecordAppender {
    /**
     * Time limit for retrying on the event loop. The volume lock is usually released by the time the loop has served
     * other connections or the lock holder has been rescheduled, so retrying is cheaper than a thread handoff. The lock
     * is held longer only when the disk is slow.
     */
    private static final long MAX_LOOP_NANOS = 5_000_000;

    private static final int INTERNAL_SERVER_ERROR = 500;

    private final Ticker ticker;
    private final VolumeMetrics metrics;
    private final RedactedErrors redactor;
    private final boolean writesInline;

    /** Keeps half of the carrier threads free for other work if the disk freezes. */
    private final Semaphore inlineThreads =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

    RecordAppender(FileServices services) {
        this.ticker = services.environment().ticker();
        this.metrics = services.metrics();
        this.redactor = services.reasons();
        this.writesInline = services.volumes().writesInline();
    }

    /** A write that starts on an event loop. */
    interface PendingAppend {
        FileId id();

        Volume volume();

        NeedleDraft record();

        /**
         * Returns whether {@link AppendResult.Unchanged} is a final result. If not, {@link #continueBlocking} reads the
         * stored record.
         */
        boolean acceptsUnchanged();

        /** Schedules the next attempt on this event loop, after other connections have been served. */
        void retryLater(Runnable attempt);

        /**
         * Keeps the record's data valid until the write ends, and returns the event loop, to be used from any thread.
         */
        Executor suspend();

        /** Continues with {@link RecordAppender#append} on a virtual thread. */
        void continueBlocking();

        /**
         * Called when the write succeeds.
         *
         * @param result either {@code Stored} or {@code Unchanged}
         */
        void stored(AppendResult result);

        /**
         * Called when the write fails; nothing was stored.
         *
         * @param reason an {@link HttpException} if the volume rejected the write; anything else indicates a bug
         */
        void failed(RuntimeException reason);
    }

    /** Returns whether threads that serve requests may write to the disk themselves. */
    boolean writesInline() {
        return writesInline;
    }

    /** Starts a non-blocking append on an event loop. */
    void start(PendingAppend append) {
        if (writesInline) attempt(append, ticker.nanos());
        else if (append.volume().alwaysSyncs()) append.continueBlocking();
        else handOff(append, ticker.nanos());
    }

    private void handOff(PendingAppend append, long startNanos) {
        Executor loop = append.suspend();
        var _ = append.volume()
                .appendLater(append.record())
                .whenComplete((result, failure) -> loop.execute(() -> {
                    if (failure == null) finish(append, result, ticker.nanos() - startNanos);
                    else if (failure instanceof IOException)
                        append.failed(writeFailure(String.valueOf(failure.getMessage())));
                    else append.failed(new IllegalStateException("append to " + append.volume() + " failed", failure));
                }));
    }

    private void attempt(PendingAppend append, long startNanos) {
        AppendResult result;
        try {
            result = append.volume().tryAppend(append.record());
        } catch (IOException e) {
            append.failed(writeFailure(String.valueOf(e.getMessage())));
            return;
        } catch (RuntimeException e) {
            append.failed(e);
            return;
        }
        long elapsed = ticker.nanos() - startNanos;
        if (result instanceof AppendResult.Busy) {
            if (elapsed < MAX_LOOP_NANOS && !append.volume().alwaysSyncs())
                append.retryLater(() -> attempt(append, startNanos));
            else append.continueBlocking();
        } else {
            finish(append, result, elapsed);
        }
    }

    private void finish(PendingAppend append, AppendResult result, long elapsed) {
        if (result instanceof AppendResult.Unchanged && !append.acceptsUnchanged()) {
            append.continueBlocking();
        } else {
            metrics.localWrite(elapsed);
            if (isStored(result)) append.stored(result);
            else append.failed(rejection(result, append.id()));
        }
    }

    /**
     * Appends a record and blocks until it is written. Call from a virtual thread.
     *
     * @return whether the record was stored or identical data already existed
     * @throws HttpException 500 if the volume or disk rejected the write, 503 if the disk's write queue is full
     */
    AppendResult append(Volume volume, FileId id, NeedleDraft record, Durability durability) {
        long startNanos = ticker.nanos();
        AppendResult result;
        try {
            result = volume.append(record, durability);
        } catch (IOException e) {
            throw writeFailure(String.valueOf(e.getMessage()));
        }
        metrics.localWrite(ticker.nanos() - startNanos);
        if (!isStored(result)) throw rejection(result, id);
        return result;
    }

    /**
     * Like {@link #append}, but writes a small record on the calling thread if the volume lock becomes free quickly,
     * which is faster than a handoff to a disk thread.
     */
    AppendResult appendPreferInline(Volume volume, FileId id, NeedleDraft record, Durability durability) {
        boolean tryInline = writesInline
                && durability == Durability.PROCESS_DEATH
                && !volume.alwaysSyncs()
                && record.dataBytes() <= Volume.INLINE_RECORD_BYTES;
        long startNanos = ticker.nanos();
        while (tryInline) {
            AppendResult result = tryOnVirtualThread(volume, record);
            long elapsed = ticker.nanos() - startNanos;
            if (!(result instanceof AppendResult.Busy)) {
                metrics.localWrite(elapsed);
                if (!isStored(result)) throw rejection(result, id);
                return result;
            }
            tryInline = elapsed < MAX_LOOP_NANOS;
            Thread.yield();
        }
        return append(volume, id, record, durability);
    }

    private AppendResult tryOnVirtualThread(Volume volume, NeedleDraft record) {
        if (!inlineThreads.tryAcquire()) return new AppendResult.Busy();
        try {
            return volume.tryAppend(record);
        } catch (IOException e) {
            throw writeFailure(String.valueOf(e.getMessage()));
        } finally {
            inlineThreads.release();
        }
    }

    private static boolean isStored(AppendResult result) {
        return result instanceof AppendResult.Stored || result instanceof AppendResult.Unchanged;
    }

    private HttpException rejection(AppendResult result, FileId id) {
        return switch (result) {
            case AppendResult.Busy _ -> new HttpException(503, "too many pending writes for this disk; try again");
            case AppendResult.WrongCookie _ ->
                writeFailure("mismatching cookie " + id.cookie()
                        + ": the key belongs to another file; request a new file id from a master");
            case AppendResult.ReadOnly(var reason) ->
                writeFailure("volume " + id.volume() + " is read only: " + reason);
            case AppendResult.VolumeFull(var detail) -> writeFailure("volume " + id.volume() + " is full: " + detail);
            case AppendResult.DiskFull(var detail) -> writeFailure(detail);
            case AppendResult.Unmounted _ -> writeFailure("volume " + id.volume() + " was just unmounted");
            case AppendResult.Stored _, AppendResult.Unchanged _ ->
                throw new IllegalArgumentException(result + " is not a rejection");
        };
    }

    /** Counts a failed write and creates its error, with local directory names redacted. */
    HttpException writeFailure(String reason) {
        metrics.writeFailed();
        return new HttpException(INTERNAL_SERVER_ERROR, "failed to write to local disk: " + redactor.of(reason));
    }
}
