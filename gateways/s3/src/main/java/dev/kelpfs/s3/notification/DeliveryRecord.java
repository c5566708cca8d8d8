package dev.kelpfs.s3.notification;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The lease and checkpoint for one target, stored in the filer. It identifies the gateway that delivers the target's
 * events and its position in the change log. The holder renews the lease by rewriting the record, and another gateway
 * may take over once renewals stop. Expiry does not depend on synchronized clocks. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Events.
 */
final class DeliveryRecord {
    static final EntryPath DIRECTORY = EntryPath.parse("/etc/s3/event-deliveries");
    /** Time without a renewal after which the lease expires. */
    private static final long LEASE_TIMEOUT_NANOS = Duration.ofSeconds(90).toNanos();
    /**
     * Time after the last renewal during which the holder may start a send. Sends time out after 60 s, so they finish
     * before the lease expires.
     */
    private static final long SEND_WINDOW_NANOS = Duration.ofSeconds(25).toNanos();

    private static final String HOLDER = "holder";
    private static final String WRITES = "writes";
    static final String POSITION = "position";
    static final String PROBLEM = "problem";
    private static final int FILE_MODE = 0600;

    private final FileTree files;
    private final EntryPath file;
    /**
     * Path of the checkpointed bucket rules, which are stored separately because they rarely change and can be large.
     */
    private final EntryPath buckets;

    private final String self;
    private final Ticker ticker;
    /** The last renewal observed from another gateway, and when it was first observed. */
    private String lastRenewal = "";

    private long lastRenewalNanos;
    private volatile long writtenNanos;

    /**
     * A delivery checkpoint.
     *
     * @param nanos the time up to which all events have been sent; 0 to start at the oldest change in the log
     * @param buckets the result of {@link WatchedBuckets#stored} at that time
     * @param problem why delivery is stalled; empty if it is not
     */
    record Progress(long nanos, Map<String, ByteString> buckets, String problem) {
        Progress {
            buckets = Map.copyOf(buckets);
        }
    }

    /** Supplies the initial progress of a new delivery. */
    @FunctionalInterface
    interface InitialProgress {
        Progress progress() throws IOException;
    }

    /**
     * Creates a handle for a target's record.
     *
     * @param self this gateway's unique name
     */
    DeliveryRecord(FileTree files, String target, String self, Ticker ticker) {
        this.files = files;
        this.file = DIRECTORY.child(target);
        this.buckets = DIRECTORY.child(target + ".buckets");
        this.self = self;
        this.ticker = ticker;
    }

    /**
     * Acquires the lease unless another gateway holds it.
     *
     * @return the progress to resume from, or empty if another gateway holds the lease
     */
    Optional<Progress> acquire(InitialProgress first) throws IOException {
        Optional<Entry> seen = files.find(file);
        String holder = text(seen, HOLDER);
        if (!holder.isEmpty() && !holder.equals(self) && !isExpired(holder + " " + text(seen, WRITES)))
            return Optional.empty();
        Progress progress = seen.isEmpty()
                ? first.progress()
                : new Progress(
                        Long.parseLong(text(seen, POSITION)),
                        files.find(buckets).map(Entry::getExtendedMap).orElse(Map.of()),
                        text(seen, PROBLEM));
        long now = ticker.nanos();
        boolean hasLease = files.change(List.of(file), changes -> {
            Optional<Entry> current = changes.find(file);
            boolean isSame = text(current, HOLDER).equals(holder)
                    && text(current, WRITES).equals(text(seen, WRITES));
            if (isSame) write(changes, current, self, progress, seen.isEmpty());
            return isSame;
        });
        if (hasLease) writtenNanos = now;
        return hasLease ? Optional.of(progress) : Optional.empty();
    }

    private boolean isExpired(String renewal) {
        long now = ticker.nanos();
        if (!renewal.equals(lastRenewal)) {
            lastRenewal = renewal;
            lastRenewalNanos = now;
        }
        return now - lastRenewalNanos >= LEASE_TIMEOUT_NANOS;
    }

    /**
     * Returns whether the lease was renewed recently enough to start a send. Only valid after a successful
     * {@link #acquire}.
     */
    boolean isHeld() {
        return ticker.nanos() - writtenNanos < SEND_WINDOW_NANOS;
    }

    /**
     * Saves a checkpoint and renews the lease.
     *
     * @param isEnd whether to release the lease
     * @return false if another gateway has already taken over
     */
    boolean save(Progress progress, boolean withBuckets, boolean isEnd) throws IOException {
        long now = ticker.nanos();
        boolean hasLease = files.change(List.of(file), changes -> {
            Optional<Entry> current = changes.find(file);
            boolean isHolder = text(current, HOLDER).equals(self);
            if (isHolder) write(changes, current, isEnd ? "" : self, progress, withBuckets);
            return isHolder;
        });
        if (hasLease) writtenNanos = now;
        return hasLease;
    }

    private void write(Changes changes, Optional<Entry> current, String holder, Progress progress, boolean withBuckets)
            throws IOException {
        String writes = text(current, WRITES);
        changes.put(
                file,
                file(Map.of(
                        HOLDER, ByteString.copyFromUtf8(holder),
                        WRITES,
                                ByteString.copyFromUtf8(
                                        Long.toString(writes.isEmpty() ? 1 : Long.parseLong(writes) + 1)),
                        POSITION, ByteString.copyFromUtf8(Long.toString(progress.nanos)),
                        PROBLEM, ByteString.copyFromUtf8(progress.problem))));
        if (withBuckets) changes.put(buckets, file(progress.buckets));
    }

    private static Entry file(Map<String, ByteString> attributes) {
        return Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setFileMode(FILE_MODE))
                .putAllExtended(attributes)
                .build();
    }

    private static String text(Optional<Entry> entry, String name) {
        return entry.map(found ->
                        found.getExtendedOrDefault(name, ByteString.EMPTY).toStringUtf8())
                .orElse("");
    }
}
