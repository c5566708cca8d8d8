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

/**
 * Appends records to volumes; all writes of files go through it. On an event loop, {@link #start} tries at once; while
 * the volume is locked by another write, it retries after the event loop has served other connections. After
 * {@value #MAX_LOOP_NANOS} ns, or if the volume syncs every write, a virtual thread calls {@link #append}, which waits
 * for the lock. Writes that run on a virtual thread use {@link #append} from the start. Safe for all threads.
 */
final class RecordAppender {
    /**
     * The lock of a volume is usually free again when the event loop has served other connections, or when the thread
     * that holds it has run again. Until then, retries are cheaper than another thread. Only a slow disk holds the lock
     * longer.
     */
    private static final long MAX_LOOP_NANOS = 5_000_000;

    private static final int SERVER_FAULT = 500;

    private final Ticker ticker;
    private final VolumeMetrics metrics;
    private final RedactedErrors reasons;

    RecordAppender(FileServices services) {
        this.ticker = services.environment().ticker();
        this.metrics = services.metrics();
        this.reasons = services.reasons();
    }

    /** A write that starts on an event loop. */
    interface PendingAppend {
        FileId id();

        Volume volume();

        NeedleDraft record();

        /**
         * Whether {@link AppendResult.Unchanged} is a final result; if not, {@link #continueBlocking} reads the stored
         * record.
         */
        boolean acceptsUnchanged();

        /** Runs the next attempt on this event loop, after other connections were served. */
        void retryLater(Runnable attempt);

        /** Continues with {@link RecordAppender#append} on a virtual thread. */
        void continueBlocking();

        /** @param result stored, or unchanged */
        void stored(AppendResult result);

        /** @param reason an {@link HttpException} if the volume refused it, else a bug; nothing is stored */
        void failed(RuntimeException reason);
    }

    /** Appends on an event loop, without blocking it. */
    void start(PendingAppend append) {
        attempt(append, ticker.nanos());
    }

    private void attempt(PendingAppend append, long startNanos) {
        AppendResult result;
        try {
            result = append.volume().tryAppend(append.record());
        } catch (IOException failed) {
            append.failed(refused(String.valueOf(failed.getMessage())));
            return;
        } catch (RuntimeException bug) {
            append.failed(bug);
            return;
        }
        long elapsed = ticker.nanos() - startNanos;
        if (result instanceof AppendResult.Busy) {
            if (elapsed < MAX_LOOP_NANOS && !append.volume().alwaysSyncs()) append.retryLater(() -> attempt(append, startNanos));
            else append.continueBlocking();
        } else if (result instanceof AppendResult.Unchanged && !append.acceptsUnchanged()) {
            append.continueBlocking();
        } else {
            metrics.localWrite(elapsed);
            if (isStored(result)) append.stored(result);
            else append.failed(refusal(result, append.id()));
        }
    }

    /**
     * Appends and waits; for virtual threads.
     *
     * @return whether it was stored now, or the same data was there already
     * @throws HttpException 500 if the volume or the disk refused it, 503 if too many writes wait for the disk
     */
    AppendResult append(Volume volume, FileId id, NeedleDraft record, Durability durability) {
        long startNanos = ticker.nanos();
        AppendResult result;
        try {
            result = volume.append(record, durability);
        } catch (IOException failed) {
            throw refused(String.valueOf(failed.getMessage()));
        }
        metrics.localWrite(ticker.nanos() - startNanos);
        if (!isStored(result)) throw refusal(result, id);
        return result;
    }

    /**
     * The same, but a small record is written by the calling thread itself if the volume is free soon: to wake a thread of the
     * disk and wait for it takes longer.
     */
    AppendResult appendSoon(Volume volume, FileId id, NeedleDraft record, Durability durability) {
        boolean isQuick =
                durability == Durability.PROCESS_DEATH && !volume.alwaysSyncs() && record.dataBytes() <= Volume.INLINE_RECORD_BYTES;
        long startNanos = ticker.nanos();
        while (isQuick) {
            AppendResult result;
            try {
                result = volume.tryAppend(record);
            } catch (IOException failed) {
                throw refused(String.valueOf(failed.getMessage()));
            }
            long elapsed = ticker.nanos() - startNanos;
            if (!(result instanceof AppendResult.Busy)) {
                metrics.localWrite(elapsed);
                if (!isStored(result)) throw refusal(result, id);
                return result;
            }
            isQuick = elapsed < MAX_LOOP_NANOS;
            Thread.yield();
        }
        return append(volume, id, record, durability);
    }

    private static boolean isStored(AppendResult result) {
        return result instanceof AppendResult.Stored || result instanceof AppendResult.Unchanged;
    }

    private HttpException refusal(AppendResult result, FileId id) {
        return switch (result) {
            case AppendResult.Busy _ -> new HttpException(503, "too many pending writes for this disk; try again");
            case AppendResult.WrongCookie _ -> refused("mismatching cookie " + id.cookie() + ": the key belongs to another file; request a new file id from a master");
            case AppendResult.ReadOnly(var reason) -> refused("volume " + id.volume() + " is read only: " + reason);
            case AppendResult.VolumeFull(var detail) -> refused("volume " + id.volume() + " is full: " + detail);
            case AppendResult.DiskFull(var detail) -> refused(detail);
            case AppendResult.Unmounted _ -> refused("volume " + id.volume() + " was just unmounted");
            case AppendResult.Stored _, AppendResult.Unchanged _ -> throw new IllegalArgumentException(result + " is not a rejection");
        };
    }

    /** Counts a failed write, and creates its error without the names of local directories. */
    HttpException refused(String reason) {
        metrics.writeFailed();
        return new HttpException(SERVER_FAULT, "failed to write to local disk: " + reasons.of(reason));
    }
}
