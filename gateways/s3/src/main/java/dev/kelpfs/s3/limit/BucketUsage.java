package dev.kelpfs.s3.limit;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.s3.protocol.S3Error;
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
 * The size of buckets with a quota: all their files, and the parts of unfinished uploads. It is summed once. Before each write, all changes
 * of the filer so far are added. Content that is being written has a reservation until its entry exists, so that concurrent writers
 * together do not exceed the quota. Safe for all threads.
 */
final class BucketUsage {
    /** Content that has no entry after this time will not get one: the write has failed in a way that left its result open. */
    private static final long MOST_OPEN_NANOS = 600L * 1_000_000_000;
    private static final long NANOS_PER_DAY = 86_400L * 1_000_000_000;

    private final FileTree files;
    private final Map<EntryPath, CountedBucket> buckets = new HashMap<>();
    /** Reservations by the first chunk of their content. */
    private final Map<FileId, Reservation> open = new ConcurrentHashMap<>();
    /** Up to this time the changes are counted. */
    private long countedNanos;

    BucketUsage(FileTree files) {
        this.files = files;
    }

    /** The bucket of a path; empty if it is in none. */
    static Optional<EntryPath> bucket(EntryPath buckets, EntryPath path) {
        if (!path.isBelow(buckets)) return Optional.empty();
        String rest = path.toString().substring(buckets.toString().length() + 1);
        int slash = rest.indexOf('/');
        return Optional.of(buckets.child(slash < 0 ? rest : rest.substring(0, slash)));
    }

    /** Finds the size of what a write replaces. */
    @FunctionalInterface
    interface Replaced {
        long bytes() throws IOException;
    }

    /** Room for one content. Used by one thread at a time. */
    final class Reservation {
        private final CountedBucket bucket;
        private final long quota;
        private long bytes;
        /** Size of what the content will replace, which needs no room any more then. */
        private long replaced;
        private volatile long storedNanos;

        private Reservation(CountedBucket bucket, long quota, long replaced) {
            this.bucket = bucket;
            this.quota = quota;
            this.replaced = replaced;
        }

        /** @throws dev.kelpfs.s3.protocol.S3Exception AccessDenied if there is not so much room */
        void grow(long wanted) {
            if (wanted <= bytes) return;
            synchronized (BucketUsage.this) {
                requireRoom(wanted - bytes);
                bucket.reserved += wanted - bytes;
                bytes = wanted;
            }
        }

        private void requireRoom(long more) {
            long free = quota - bucket.stored - bucket.reserved + replaced;
            if (more <= free) return;
            throw S3Error.ACCESS_DENIED.failure("bucket quota of " + quota + " bytes exceeded (" + Math.max(0, free + bytes) + " bytes free); delete objects or raise the quota with s3.bucket.quota");
        }

        void release() {
            synchronized (BucketUsage.this) {
                bucket.reserved -= bytes;
                bytes = 0;
            }
        }
    }

    /** @param replaced size of the file that the content will replace; 0 for none */
    synchronized Reservation reserve(EntryPath bucket, long quota, long replaced) throws IOException {
        follow();
        open.values().removeIf(old -> {
            boolean isLost = countedNanos - old.storedNanos > MOST_OPEN_NANOS;
            if (isLost) old.release();
            return isLost;
        });
        CountedBucket counted = buckets.get(bucket);
        if (counted == null) {
            counted = new CountedBucket();
            buckets.put(bucket, counted);
            try {
                new SizeScan(files, counted, this::follow).below(bucket);
            } catch (IOException | RuntimeException failed) {
                buckets.remove(bucket);
                throw failed;
            }
        }
        return new Reservation(counted, quota, replaced);
    }

    /** Keeps the reservation until the content has an entry, or is discarded. */
    void stored(List<FileChunk> chunks, Reservation reservation) throws IOException {
        reservation.storedNanos = files.latestChange();
        Optional<FileId> first = first(chunks);
        if (first.isEmpty()) reservation.release();
        else open.put(first.get(), reservation);
    }

    /**
     * Checks again, just before the content gets its entry, because writers at other gateways may have taken the room.
     *
     * @param replaced what is replaced now; it does not count as more than at first
     * @throws dev.kelpfs.s3.protocol.S3Exception AccessDenied if there is not so much room any more
     */
    void requireRoom(List<FileChunk> chunks, Replaced replaced) throws IOException {
        Reservation reservation = open.isEmpty() ? null : first(chunks).map(open::get).orElse(null);
        if (reservation == null) return;
        long bytes = replaced.bytes();
        synchronized (this) {
            // It may have been deleted since the content began to come.
            reservation.replaced = Math.min(reservation.replaced, bytes);
            follow();
            reservation.requireRoom(0);
        }
    }

    private static Optional<FileId> first(List<FileChunk> chunks) {
        return chunks.isEmpty() ? Optional.empty() : ChunkIds.of(chunks.getFirst());
    }

    /** Ends the reservations of content that has an entry now, or is gone. */
    synchronized void settled(Collection<FileChunk> chunks) {
        if (open.isEmpty()) return;
        // A new entry is counted before its reservation ends, so that its bytes are missing at no time.
        try {
            follow();
        } catch (IOException failed) {
            buckets.clear();
        }
        release(chunks);
    }

    private void release(Collection<FileChunk> chunks) {
        for (FileChunk chunk : chunks) {
            Reservation reservation = ChunkIds.of(chunk).map(open::remove).orElse(null);
            if (reservation != null) reservation.release();
        }
    }

    private void follow() throws IOException {
        long now = files.latestChange();
        // Older changes may have been forgotten.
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
        // Its writer may not know yet that the entry is there. Until then the bytes would count twice, and others be refused.
        if (!open.isEmpty()) release(change.getNewEntry().getChunksList());
    }

    private void add(String directory, Entry entry, int sign) {
        if (directory.equals("/") || entry.getName().isEmpty()) return;
        EntryPath path = EntryPath.of(directory, entry.getName());
        Optional<EntryPath> bucket = bucket(files.buckets(), path).filter(found -> !found.equals(path));
        CountedBucket counted = bucket.map(buckets::get).orElse(null);
        if (counted != null) counted.changed(path, sign * size(entry));
    }

    static long size(Entry entry) {
        return Math.max(EntryContent.size(entry), entry.getContent().size());
    }
}
