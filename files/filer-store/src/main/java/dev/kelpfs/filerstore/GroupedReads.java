package dev.kelpfs.filerstore;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Batches single-row reads from many threads into fewer database requests. A read that arrives while the maximum number
 * of requests is in flight waits for one of them to finish, and is then sent together with all other waiting reads.
 * Concurrent reads are therefore coalesced, while an uncontended read is not delayed. Thread-safe.
 *
 * @param <K> the row key type
 */
public final class GroupedReads<K> {
    private final Request<K> request;
    private final int maxBatchSize;
    private final Semaphore permits;
    private final Queue<PendingRead<K>> queue = new ConcurrentLinkedQueue<>();

    /** One request to the database. */
    @FunctionalInterface
    public interface Request<K> {
        /**
         * Reads rows.
         *
         * @return the row values, in the same order as the keys
         */
        List<Optional<byte[]>> read(List<K> keys) throws IOException;
    }

    private static final class PendingRead<K> {
        final K key;
        /**
         * Released when the value is available or the owning thread may issue the next request. Shared by all rows of
         * one call.
         */
        final Semaphore wakeUps;

        Optional<byte[]> value = Optional.empty();

        @Nullable
        IOException failure;
        /** Whether this row has been added to a request batch. */
        volatile boolean isClaimed;

        volatile boolean done;

        PendingRead(K key, Semaphore wakeUps) {
            this.key = key;
            this.wakeUps = wakeUps;
        }
    }

    /**
     * Creates a batcher.
     *
     * @param requests the maximum number of in-flight requests
     * @param maxBatchSize the maximum number of rows per request
     */
    public GroupedReads(int requests, int maxBatchSize, Request<K> request) {
        this.permits = new Semaphore(requests);
        this.maxBatchSize = maxBatchSize;
        this.request = request;
    }

    /**
     * Reads one row.
     *
     * @return the value of the row as of some point after the call began
     */
    public Optional<byte[]> read(K key) throws IOException {
        return readAll(List.of(key)).getFirst();
    }

    /** Like {@link #read}, but for several rows, returned in order. */
    public List<Optional<byte[]>> readAll(List<K> keys) throws IOException {
        Semaphore wakeUps = new Semaphore(0);
        List<PendingRead<K>> rows = new ArrayList<>();
        for (K key : keys) rows.add(new PendingRead<>(key, wakeUps));
        queue.addAll(rows);
        while (!rows.stream().allMatch(row -> row.done)) {
            boolean hasUnclaimed = rows.stream().anyMatch(row -> !row.isClaimed);
            if (hasUnclaimed && permits.tryAcquire()) readNext();
            else wakeUps.acquireUninterruptibly();
        }
        List<Optional<byte[]>> values = new ArrayList<>();
        for (PendingRead<K> row : rows) {
            if (row.failure != null) throw new IOException(row.failure.getMessage(), row.failure);
            values.add(row.value);
        }
        return values;
    }

    private void readNext() {
        List<PendingRead<K>> group = new ArrayList<>();
        try {
            while (group.size() < maxBatchSize) {
                PendingRead<K> next = queue.poll();
                if (next == null) break;
                next.isClaimed = true;
                group.add(next);
            }
            if (!group.isEmpty()) read(group);
        } finally {
            permits.release();
            for (PendingRead<K> each : group) {
                each.done = true;
                each.wakeUps.release();
            }
            // Wake a thread that queued a read in the meantime, so that it issues the next request.
            PendingRead<K> next = queue.peek();
            if (next != null) next.wakeUps.release();
        }
    }

    private void read(List<PendingRead<K>> group) {
        try {
            List<Optional<byte[]>> values =
                    request.read(group.stream().map(each -> each.key).toList());
            for (int i = 0; i < group.size(); i++) group.get(i).value = values.get(i);
        } catch (IOException e) {
            group.forEach(each -> each.failure = e);
        } catch (RuntimeException | Error e) {
            IOException failure = new IOException("metadata read failed: " + e, e);
            group.forEach(each -> each.failure = failure);
        }
    }
}
