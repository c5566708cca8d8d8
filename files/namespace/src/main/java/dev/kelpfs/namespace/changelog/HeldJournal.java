package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.DataDeletion;
import dev.kelpfs.wire.kelp.HeldTotals;
import dev.kelpfs.wire.kelp.HeldUsage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads and changes the records of {@link Journal#HELD} within one transaction, and keeps their totals. A chunk belongs
 * to one entry or to one record, so whichever transaction takes it out of its record decides its fate.
 *
 * <p>Such transactions are serialized: on one filer by {@link #LOCK}, and between filers because each reads the totals
 * first and writes them last. Not thread-safe.
 */
public final class HeldJournal {
    /** The path that a transaction locks to change held records or the {@link RetentionPolicy}. */
    public static final EntryPath LOCK = SnapshotRows.ROOT.child("held");

    private static final ByteString KEY = ByteString.copyFromUtf8("kelp.held");

    private static final int PAGE_BYTES = 128 << 10;

    private final EntryStore store;
    private final Function<EntryPath, Optional<String>> bucketOf;
    private final long version;
    private final Map<String, HeldUsage> usage = new LinkedHashMap<>();
    private final Map<Long, DataDeletion> changed = new LinkedHashMap<>();
    private long countedUntil;
    private boolean hasCounted;

    /** Receives records in the order of their deletion. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Handles one record.
         *
         * @param number the time of the deletion
         * @return false to stop
         */
        boolean visit(long number, DataDeletion held) throws IOException;
    }

    /**
     * Reads the totals.
     *
     * @param reader the transaction's view of the store
     */
    public HeldJournal(EntryStore store, EntryReader reader, Function<EntryPath, Optional<String>> bucketOf)
            throws IOException {
        this.store = store;
        this.bucketOf = bucketOf;
        HeldTotals totals = HeldTotals.parseFrom(reader.value(KEY).orElse(ByteString.EMPTY));
        this.version = totals.getVersion();
        this.countedUntil = totals.getCountedUntil();
        totals.getBucketsList().forEach(bucket -> usage.put(bucket.getBucket(), bucket));
    }

    /** Visits the records of a journal of deletions after the given number. The visitor may block. */
    public static void read(EntryStore store, Journal journal, long after, Visitor visitor) throws IOException {
        for (long position = after; ; ) {
            List<JournalRecord> page = new ArrayList<>();
            long[] bytes = new long[1];
            store.read(journal, position, record -> {
                page.add(record);
                bytes[0] += record.bytes().size();
                return bytes[0] < PAGE_BYTES;
            });
            if (page.isEmpty()) return;
            for (JournalRecord record : page) {
                if (!visitor.visit(record.number(), DataDeletion.parseFrom(record.bytes()))) return;
            }
            position = page.getLast().number();
        }
    }

    /** Returns the size of a record's data before compression and replication. */
    public static long bytes(DataDeletion held) {
        return held.getChunksList().stream().mapToLong(FileChunk::getSize).sum();
    }

    /** Returns the number of the last record that the totals include. */
    public long countedUntil() {
        return countedUntil;
    }

    /** Adds the next record after {@link #countedUntil} to the totals. */
    public void count(long number, DataDeletion held) {
        add(held, 1);
        countedUntil = number;
        hasCounted = true;
    }

    /** Counts all remaining records, and returns the usage by bucket. */
    public Map<String, HeldUsage> usage() throws IOException {
        read(store, Journal.HELD, countedUntil, (number, held) -> {
            count(number, held);
            return true;
        });
        return usage;
    }

    /** Returns a record as this transaction has left it, or empty if it is gone. */
    public Optional<DataDeletion> find(long number) throws IOException {
        DataDeletion pending = changed.get(number);
        if (pending != null)
            return Optional.of(pending).filter(held -> !held.getPath().isEmpty());
        Optional<ByteString> record = ReadSet.read(store, Journal.HELD, number);
        return record.isEmpty() ? Optional.empty() : Optional.of(DataDeletion.parseFrom(record.get()));
    }

    /** Replaces the chunks of a record, and removes it if there are none. */
    public void replace(long number, DataDeletion held, List<FileChunk> chunks) {
        DataDeletion next = chunks.isEmpty()
                ? DataDeletion.getDefaultInstance()
                : held.toBuilder()
                        .clearKept()
                        .clearChunks()
                        .addAllChunks(chunks)
                        .build();
        changed.put(number, next);
        if (number > countedUntil) return;
        if (!chunks.isEmpty()) add(next, 1);
        add(held, -1);
    }

    /** Hands a record's data over for deletion. */
    public void release(long number, DataDeletion held, StoreTransaction transaction) {
        replace(number, held, List.of());
        transaction.unneeded.add(held.toBuilder().clearPath().clearSnapshots().build());
    }

    /** Adds the changes to the transaction. Must be the last call. */
    public void flush(StoreTransaction transaction) {
        if (changed.isEmpty() && !hasCounted) return;
        changed.forEach((number, held) -> {
            // The removal also tells the undo log that this record is not a new one.
            transaction.addToJournal(new StoreChange.Remove(Journal.HELD, number, number));
            if (!held.getPath().isEmpty())
                transaction.addToJournal(new StoreChange.Append(Journal.HELD, number, held.toByteString()));
        });
        transaction.putValue(
                KEY,
                HeldTotals.newBuilder()
                        .setVersion(version + 1)
                        .setCountedUntil(countedUntil)
                        .addAllBuckets(usage.values())
                        .build()
                        .toByteString());
    }

    private void add(DataDeletion held, int sign) {
        String bucket = held.getEmptiedCollection().isEmpty()
                ? bucketOf.apply(EntryPath.parseStored(held.getPath())).orElse("")
                : held.getEmptiedCollection();
        HeldUsage old = usage.getOrDefault(bucket, HeldUsage.getDefaultInstance());
        HeldUsage next = HeldUsage.newBuilder()
                .setBucket(bucket)
                .setBytes(old.getBytes() + sign * bytes(held))
                .setRecords(old.getRecords() + sign)
                .build();
        if (next.getRecords() > 0) usage.put(bucket, next);
        else usage.remove(bucket);
    }
}
