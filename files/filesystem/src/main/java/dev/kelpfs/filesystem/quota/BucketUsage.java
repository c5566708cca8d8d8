package dev.kelpfs.filesystem.quota;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.object.ObjectError;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the size of buckets that have a quota, counting all files and the parts of incomplete uploads. The size is
 * computed once, then updated from the filer's change log before each write. In-flight uploads hold a reservation until
 * they are committed, so concurrent writers cannot jointly exceed the quota. Thread-safe.
 */
public final class BucketUsage {
    /**
     * Age at which an uncommitted reservation is released; its write is assumed to have failed with an unknown outcome.
     */
    private static final long RESERVATION_TIMEOUT_NANOS = 600L * 1_000_000_000;

    private static final long NANOS_PER_DAY = 86_400L * 1_000_000_000;

    private final FileTree files;
    private final Map<EntryPath, CountedBucket> buckets = new HashMap<>();
    /** Open reservations, keyed by the first chunk of their content. */
    private final Map<FileId, Reservation> openReservations = new ConcurrentHashMap<>();
    /** Change log position up to which changes have been counted, in nanoseconds since the epoch. */
    private long countedNanos;

    public BucketUsage(FileTree files) {
        this.files = files;
    }

    /** Returns the bucket that contains a path, or empty if there is none. */
    static Optional<EntryPath> bucket(EntryPath buckets, EntryPath path) {
        if (!path.isBelow(buckets)) return Optional.empty();
        String rest = path.toString().substring(buckets.toString().length() + 1);
        int slash = rest.indexOf('/');
        return Optional.of(buckets.child(slash < 0 ? rest : rest.substring(0, slash)));
    }

    /** Supplies the size of the object that a write replaces. */
    @FunctionalInterface
    interface ReplacedSize {
        long bytes() throws IOException;
    }

    /** Quota reserved for one write. Used by one thread at a time. */
    public final class Reservation {
        private final CountedBucket bucket;
        private final long quota;
        private long bytes;
        /** The size of the object being replaced, whose space will be freed. */
        private long replaced;

        private volatile long storedNanos;

        private Reservation(CountedBucket bucket, long quota, long replaced) {
            this.bucket = bucket;
            this.quota = quota;
            this.replaced = replaced;
        }

        /**
         * Extends the reservation to the given total.
         *
         * @throws ObjectException QUOTA_EXCEEDED if that would exceed the quota
         */
        void grow(long total) {
            if (total <= bytes) return;
            synchronized (BucketUsage.this) {
                requireSpace(total - bytes);
                bucket.reserved += total - bytes;
                bytes = total;
            }
        }

        private void requireSpace(long additional) {
            long free = quota - bucket.stored - bucket.reserved + replaced;
            if (additional <= free) return;
            throw ObjectError.QUOTA_EXCEEDED.failure(
                    "bucket quota of " + quota + " bytes exceeded (" + Math.max(0, free + bytes)
                            + " bytes free); delete objects or raise the quota with s3.bucket.quota");
        }

        /** Frees the reserved space. */
        public void release() {
            synchronized (BucketUsage.this) {
                bucket.reserved -= bytes;
                bytes = 0;
            }
        }
    }

    /**
     * Creates an empty reservation.
     *
     * @param replaced the size of the file that the content will replace; 0 if there is none
     */
    synchronized Reservation reserve(EntryPath bucket, long quota, long replaced) throws IOException {
        catchUp();
        openReservations.values().removeIf(old -> {
            boolean isAbandoned = countedNanos - old.storedNanos > RESERVATION_TIMEOUT_NANOS;
            if (isAbandoned) old.release();
            return isAbandoned;
        });
        CountedBucket counted = buckets.get(bucket);
        if (counted == null) {
            counted = new CountedBucket();
            buckets.put(bucket, counted);
            try {
                new SizeScan(files, counted, this::catchUp).scan(bucket);
            } catch (IOException | RuntimeException e) {
                buckets.remove(bucket);
                throw e;
            }
        }
        return new Reservation(counted, quota, replaced);
    }

    /**
     * Reserves space for a change that is about to be committed. The caller releases it after the commit.
     *
     * @throws ObjectException QUOTA_EXCEEDED if there is not enough
     */
    public synchronized Reservation require(EntryPath bucket, long quota, long bytes) throws IOException {
        Reservation reservation = reserve(bucket, quota, 0);
        reservation.grow(bytes);
        return reservation;
    }

    /**
     * Checks that a bucket has any room left once some of its bytes are freed.
     *
     * @throws ObjectException QUOTA_EXCEEDED if it has none
     */
    public synchronized void requireOneByte(EntryPath bucket, long quota, long freedBytes) throws IOException {
        Reservation reservation = reserve(bucket, quota, freedBytes);
        try {
            reservation.grow(1);
        } finally {
            reservation.release();
        }
    }

    /** Returns the bytes that count against a bucket's quota. The first call scans the bucket. */
    public synchronized long usedBytes(EntryPath bucket) throws IOException {
        return reserve(bucket, 0, 0).bucket.stored;
    }

    /** Returns whether a bucket's size is known, so that {@link #require} will not scan it. */
    public synchronized boolean isCounted(EntryPath bucket) {
        return buckets.containsKey(bucket);
    }

    /** Registers an uploaded write's reservation, which stays open until the write is committed or discarded. */
    void stored(List<FileChunk> chunks, Reservation reservation) throws IOException {
        reservation.storedNanos = files.latestChange();
        Optional<FileId> first = first(chunks);
        if (first.isEmpty()) reservation.release();
        else openReservations.put(first.get(), reservation);
    }

    /**
     * Rechecks the quota just before the entry is created, because writers on other gateways may have used the space.
     *
     * @param replaced the current size of the object being replaced; capped at its size when the upload started
     * @throws ObjectException QUOTA_EXCEEDED if there is no longer enough space
     */
    void requireSpace(List<FileChunk> chunks, ReplacedSize replaced) throws IOException {
        Reservation reservation = openReservations.isEmpty()
                ? null
                : first(chunks).map(openReservations::get).orElse(null);
        if (reservation == null) return;
        long bytes = replaced.bytes();
        synchronized (this) {
            // The object may have been deleted since the upload started.
            reservation.replaced = Math.min(reservation.replaced, bytes);
            catchUp();
            reservation.requireSpace(0);
        }
    }

    private static Optional<FileId> first(List<FileChunk> chunks) {
        return chunks.isEmpty() ? Optional.empty() : ChunkIds.of(chunks.getFirst());
    }

    /** Releases the reservations for chunks that were committed or discarded. */
    synchronized void settle(Collection<FileChunk> chunks) {
        if (openReservations.isEmpty()) return;
        // Count the new entry before releasing its reservation, so that its bytes are never unaccounted for.
        try {
            catchUp();
        } catch (IOException e) {
            buckets.clear();
        }
        release(chunks);
    }

    private void release(Collection<FileChunk> chunks) {
        for (FileChunk chunk : chunks) {
            Reservation reservation =
                    ChunkIds.of(chunk).map(openReservations::remove).orElse(null);
            if (reservation != null) reservation.release();
        }
    }

    private void catchUp() throws IOException {
        long now = files.latestChange();
        // After a long gap, the change log may have been truncated, so drop the counts and rescan.
        if (now - countedNanos > NANOS_PER_DAY) buckets.clear();
        if (!buckets.isEmpty() && now > countedNanos) files.readChanges(countedNanos, now, this::count);
        countedNanos = now;
    }

    private void count(SubscribeMetadataResponse event) {
        EventNotification change = event.getEventNotification();
        String target = change.getNewParentPath().isEmpty() ? event.getDirectory() : change.getNewParentPath();
        if (change.hasOldEntry()) add(event.getDirectory(), change.getOldEntry(), -1);
        if (!change.hasNewEntry()) return;
        add(target, change.getNewEntry(), 1);
        // Release the reservation now rather than waiting for the writer; otherwise the bytes would be counted twice
        // and could cause spurious denials.
        if (!openReservations.isEmpty()) release(change.getNewEntry().getChunksList());
    }

    private void add(String directory, Entry entry, int sign) {
        if (directory.equals("/") || entry.getName().isEmpty()) return;
        EntryPath path = EntryPath.of(directory, entry.getName());
        Optional<EntryPath> bucket = bucket(files.buckets(), path).filter(found -> !found.equals(path));
        CountedBucket counted = bucket.map(buckets::get).orElse(null);
        if (counted != null) counted.changed(path, sign * size(entry));
    }

    public static long size(Entry entry) {
        return Math.max(EntryContent.size(entry), entry.getContent().size());
    }
}
