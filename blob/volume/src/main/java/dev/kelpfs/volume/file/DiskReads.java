package dev.kelpfs.volume.file;

import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.storage.volume.FoundNeedle;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.FastThreadLocal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads small records that are not in the page cache on behalf of event loops, which must not wait for a disk.
 *
 * <p>A non-blocking read that misses the page cache still triggers read-ahead in the kernel (Linux 5.10 and later). The
 * event loop therefore retries such reads at the end of its iteration; under load, some have completed by then. The
 * remaining reads are handed to the disk's thread pool in small batches: while a thread waits for the first read, the
 * kernel prefetches the others, and only one thread has to be woken. Each request resumes on its event loop as soon as
 * its record has been read.
 */
final class DiskReads {
    /**
     * Maximum number of reads per batch. In larger batches, reads would delay each other on kernels that do not
     * prefetch them.
     */
    private static final int MAX_BATCH = 4;

    /** Reads that would have blocked in the current iteration of this event loop. */
    private final FastThreadLocal<List<PendingRead>> pendingReads = new FastThreadLocal<>();

    /**
     * A record read that would have blocked.
     *
     * @param disk the disk's thread pool
     * @param record the destination buffer; {@code callback} takes ownership of the buffer and the needle
     * @param target the unfilled part of the buffer, as left by {@link FoundNeedle#readNow}
     * @param callback called on the event loop when the record is complete or the read has failed
     */
    record PendingRead(
            Exchange exchange,
            Executor disk,
            FoundNeedle needle,
            ByteBuf record,
            ByteBuffer target,
            Consumer<@Nullable IOException> callback) {
        /**
         * Retries on the event loop without blocking.
         *
         * @return whether the read has finished
         */
        private boolean retryNow() {
            return finishAfter(() -> needle.readNow(target));
        }

        /** Reads the rest of the record, blocking the calling disk thread. */
        private void await() {
            finishAfter(() -> {
                needle.read(target);
                return true;
            });
        }

        /**
         * Runs a read attempt and schedules the callback if it finished.
         *
         * @param attempt returns whether the record is complete
         */
        private boolean finishAfter(ReadAttempt attempt) {
            IOException failure = null;
            try {
                try {
                    if (!attempt.isComplete()) return false;
                } catch (IOException e) {
                    failure = e;
                }
                IOException outcome = failure;
                exchange.later(() -> callback.accept(outcome));
            } catch (RuntimeException | Error e) {
                fail(e);
            }
            return true;
        }

        private void fail(Throwable reason) {
            needle.close();
            record.release();
            exchange.fail(reason);
        }
    }

    private interface ReadAttempt {
        boolean isComplete() throws IOException;
    }

    /**
     * Reads the remainder of a record. Must be called on the request's event loop. Responds with 503 if the disk's
     * queue is full.
     */
    void fetch(PendingRead read) {
        List<PendingRead> reads = pendingReads.get();
        if (reads == null) {
            List<PendingRead> batch = new ArrayList<>();
            pendingReads.set(batch);
            read.exchange.later(() -> {
                pendingReads.remove();
                endOfIteration(batch);
            });
            reads = batch;
        }
        reads.add(read);
    }

    private static void endOfIteration(List<PendingRead> reads) {
        // Skip the retry for a single read: it was attempted only moments ago and would miss the page cache again.
        if (reads.size() > 1) reads.removeIf(PendingRead::retryNow);
        int from = 0;
        for (int to = 1; to <= reads.size(); to++) {
            boolean full = to - from == MAX_BATCH;
            if (full || to == reads.size() || reads.get(to).disk != reads.get(from).disk) {
                submit(reads.subList(from, to));
                from = to;
            }
        }
    }

    private static void submit(List<PendingRead> batch) {
        try {
            batch.getFirst().disk.execute(() -> batch.forEach(PendingRead::await));
        } catch (RejectedExecutionException e) {
            HttpException rejection = DiskThreadPool.busy();
            batch.forEach(read -> read.fail(rejection));
        }
    }
}
