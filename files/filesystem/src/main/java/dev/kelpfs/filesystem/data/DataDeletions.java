package dev.kelpfs.filesystem.data;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.ReadsInProgress;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.LaggedPosition;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the data listed in the deletion journal, on a single thread. The store is synced first, because a power loss
 * could otherwise restore an entry whose data is gone. Failed deletions stay in the journal and are retried with
 * exponential backoff. In a replicated namespace only the leader deletes.
 */
public final class DataDeletions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataDeletions.class);
    private static final int MAX_BATCH_RECORDS = 1000;
    private static final int MAX_BATCH_CHUNKS = 10_000;
    private static final Duration LINGER = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(10), Duration.ofMinutes(5));
    /** How long deleted data is retained for downloads at other filers, which this one cannot see. */
    private static final Duration READ_GRACE = Duration.ofSeconds(5);
    /** Maximum time that deleted data is retained for an in-progress download. */
    private static final long MAX_READ_NANOS = Duration.ofHours(1).toNanos();

    private final EntryStore store;
    private final ChangeLog log;
    private final Servers servers;
    private final ReadsInProgress reads;
    private final EntryPath buckets;
    private final Ticker ticker;
    private final LaggedPosition readGrace;
    private final Thread thread =
            Thread.ofVirtual().name("kelp-filer-deletions").unstarted(this::run);
    /** Sequence number of the last journal record attempted. */
    private long position;
    /** Sequence number of the last journal record scanned for collection deletions. */
    private long searched;
    /** Whether some deletions failed. They are retried at {@link #retryAtNanos}. */
    private boolean hasFailures;

    /** How long to wait for an event. Held data is released without one, so with retention the journal is polled. */
    private Duration idleWait = BACKOFF.initial();

    private long retryAtNanos;
    private int failedPasses;

    /** A batch of journal records and their sequence numbers. */
    private record Batch(List<Long> numbers, List<DataDeletion> deletions) {
        Batch() {
            this(new ArrayList<>(), new ArrayList<>());
        }

        /**
         * Adds a record.
         *
         * @return whether the batch can take more
         */
        boolean add(long number, DataDeletion deletion) {
            numbers.add(number);
            deletions.add(deletion);
            return numbers.size() < MAX_BATCH_RECORDS
                    && deletions.stream().mapToInt(DataDeletion::getChunksCount).sum() < MAX_BATCH_CHUNKS;
        }
    }

    /** Deletes data from the volume servers. */
    @FunctionalInterface
    interface Servers {
        /**
         * Executes a batch of deletions.
         *
         * @return one result per deletion: an error message if some data may remain, or empty on success
         */
        List<Optional<String>> delete(List<DataDeletion> deletions);
    }

    DataDeletions(
            EntryStore store, ChangeLog log, Servers servers, ReadsInProgress reads, EntryPath buckets, Ticker ticker) {
        this.buckets = buckets;
        this.readGrace = new LaggedPosition(log, ticker, READ_GRACE);
        this.store = store;
        this.log = log;
        this.servers = servers;
        this.reads = reads;
        this.ticker = ticker;
    }

    /**
     * Starts the deletion thread.
     *
     * @param reads in-progress downloads, whose data is deleted only after they finish
     * @param buckets the parent directory of all buckets
     */
    public static DataDeletions start(
            EntryStore store,
            ChangeLog log,
            KelpClient client,
            Optional<LocalVolumes> local,
            ChunkManifests manifests,
            ReadsInProgress reads,
            EntryPath buckets,
            Ticker ticker)
            throws IOException {
        DataDeletions deletions = new DataDeletions(
                store, log, new DataServers(client, local, manifests)::delete, reads, buckets, ticker);
        Set<String> pendingCollections = new HashSet<>();
        store.read(Journal.DELETIONS, 0, record -> {
            pendingCollections.add(deletion(record).getCollection());
            return true;
        });
        pendingCollections.remove("");
        log.droppedCollections().follow(pendingCollections);
        deletions.thread.start();
        return deletions;
    }

    private void run() {
        try {
            while (!Thread.interrupted()) {
                long before = log.latestNanos();
                if (hasFailures && ticker.nanos() - retryAtNanos >= 0) {
                    position = 0;
                    hasFailures = false;
                }
                if (deleteBatch()) continue;
                if (!hasFailures) failedPasses = 0;
                long waitNanos = idleWait.toNanos();
                if (hasFailures) waitNanos = Math.clamp(retryAtNanos - ticker.nanos(), 0, waitNanos);
                log.awaitAfter(before, Duration.ofNanos(waitNanos));
                // Linger to batch deletions into fewer requests, unless a client may be waiting to recreate a bucket.
                if (hasFailures || log.droppedCollections().isEmpty()) ticker.sleep(LINGER);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Processes one batch.
     *
     * @return false if there is currently nothing to do
     */
    boolean deleteBatch() {
        try {
            log.discardUploads();
            if (!log.isLeader()) return false;
            if (log.retention().state().getVersion() > 0) idleWait = LINGER;
            Batch collections = collections();
            if (!collections.numbers.isEmpty()) return delete(collections);
            Batch due = due(log.isReplicated() ? readGrace.nanos() : Long.MAX_VALUE);
            if (due.numbers.isEmpty()) return false;
            position = due.numbers.getLast();
            return delete(due);
        } catch (IOException e) {
            scheduleRetry(String.valueOf(e.getMessage()));
            return false;
        }
    }

    private boolean delete(Batch batch) throws IOException {
        log.sync();
        List<Optional<String>> problems = servers.delete(withoutBuckets(batch.deletions));
        StoreTransaction done = log.begin();
        for (int i = 0; i < batch.numbers.size(); i++) {
            long number = batch.numbers.get(i);
            if (problems.get(i).isPresent()) continue;
            done.addToJournal(new StoreChange.Remove(Journal.DELETIONS, number, number));
        }
        log.commit(done);
        for (int i = 0; i < batch.numbers.size(); i++) {
            if (problems.get(i).isEmpty())
                log.droppedCollections().deleted(batch.deletions.get(i).getCollection());
        }
        problems.stream().flatMap(Optional::stream).findFirst().ifPresent(this::scheduleRetry);
        return true;
    }

    /** Leaves a collection alone if its bucket has been recreated through another filer. */
    private List<DataDeletion> withoutBuckets(List<DataDeletion> deletions) throws IOException {
        List<DataDeletion> safe = new ArrayList<>();
        for (DataDeletion deletion : deletions) {
            if (isBucket(deletion.getCollection())) {
                LOG.warn(
                        "bucket {} was recreated on another filer; the deleted bucket's data remains in its volumes",
                        deletion.getCollection());
                safe.add(deletion.toBuilder().clearCollection().build());
            } else {
                safe.add(
                        isBucket(deletion.getEmptiedCollection())
                                ? deletion.toBuilder().clearEmptiedCollection().build()
                                : deletion);
            }
        }
        return safe;
    }

    private boolean isBucket(String name) throws IOException {
        return !name.isEmpty()
                && store.find(buckets.child(name))
                        .filter(EntryMode::isDirectory)
                        .isPresent();
    }

    private void scheduleRetry(String reason) {
        if (hasFailures) return;
        hasFailures = true;
        Duration backoff = BACKOFF.after(++failedPasses);
        retryAtNanos = ticker.nanos() + backoff.toNanos();
        LOG.warn("failed to delete some unused data; retrying in {} s: {}", backoff.toSeconds(), reason);
    }

    /** Returns the next batch of deletions up to the given log position. */
    private Batch due(long deletable) throws IOException {
        Batch pending = new Batch();
        store.read(
                Journal.DELETIONS,
                position,
                record -> record.number() <= deletable && pending.add(record.number(), deletion(record)));
        Batch due = new Batch();
        for (int i = 0; i < pending.numbers.size(); i++) {
            boolean isRecent = log.latestNanos() - pending.numbers.get(i) < MAX_READ_NANOS;
            if (isRecent && reads.isReadingAny(pending.deletions.get(i).getChunksList())) {
                scheduleRetry("a deleted file is still being read");
                continue;
            }
            due.add(pending.numbers.get(i), pending.deletions.get(i));
        }
        return due;
    }

    /**
     * Returns the pending collection deletions. They are not delayed, because a bucket with the same name may be
     * recreated.
     */
    private Batch collections() throws IOException {
        Batch batch = new Batch();
        store.read(Journal.DELETIONS, Math.max(position, searched), record -> {
            searched = record.number();
            DataDeletion deletion = deletion(record);
            return deletion.getCollection().isEmpty() || batch.add(record.number(), deletion);
        });
        return batch;
    }

    private static DataDeletion deletion(JournalRecord record) {
        try {
            return DataDeletion.parseFrom(record.bytes());
        } catch (InvalidProtocolBufferException e) {
            LOG.error(
                    "dropping corrupt record {} from the deletion journal; its data will not be deleted",
                    record.number(),
                    e);
            return DataDeletion.getDefaultInstance();
        }
    }

    /** Stops the thread. Any remaining data is deleted after the next startup. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(STOP_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
