package dev.kelpfs.sync.cluster;

import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tracks the time of the last local change to each path in one cluster, excluding changes replicated from the peer
 * cluster. It reads the filer's change log, which includes deletions and is kept for 30 days. Only changes that can
 * still conflict with the peer's changes are held in memory.
 *
 * <p>Thread-safe.
 */
final class LocalChanges {
    /**
     * The last change to a path.
     *
     * @param isDeletion whether it removed the path, including by renaming it
     */
    private record LastChange(long timeNanos, boolean isDeletion) {
        LastChange or(LastChange next) {
            return next.timeNanos >= timeNanos ? next : this;
        }
    }

    private final FilerClient filer;
    private final String pathPrefix;
    private final int otherSignature;
    private final Predicate<String> isTracked;

    private final Object lock = new Object();
    private final Map<String, LastChange> lastByPath = new HashMap<>();
    /** The time up to which the change log has been read. Written only by the reading thread. */
    private volatile long readNanos;

    private long startedReads;
    private long finishedReads;
    private boolean isReading;

    /**
     * Creates a tracker.
     *
     * @param otherSignature changes that carry this filer signature are ignored
     * @param sinceNanos the time from which to read the change log; 0 for all of it
     * @param isTracked selects the paths to track
     */
    LocalChanges(
            FilerClient filer, String pathPrefix, int otherSignature, long sinceNanos, Predicate<String> isTracked) {
        this.filer = filer;
        this.pathPrefix = pathPrefix;
        this.otherSignature = otherSignature;
        this.readNanos = sinceNanos;
        this.isTracked = isTracked;
    }

    /** Catches up with the change log as of the time of this call. Concurrent calls share a single read. */
    void refresh() throws IOException, InterruptedException {
        long requiredRead;
        synchronized (lock) {
            // A read in progress may already have reached the end of the log, so wait for a new one.
            requiredRead = startedReads + 1;
        }
        while (true) {
            long readNumber;
            synchronized (lock) {
                while (isReading && finishedReads < requiredRead) lock.wait();
                if (finishedReads >= requiredRead) return;
                isReading = true;
                readNumber = ++startedReads;
            }
            boolean isDone = false;
            try {
                read();
                isDone = true;
            } finally {
                synchronized (lock) {
                    isReading = false;
                    if (isDone) finishedReads = readNumber;
                    lock.notifyAll();
                }
            }
        }
    }

    private void read() throws IOException {
        long latest = filer.latestChangeNanos();
        if (latest <= readNanos) return;
        SubscribeMetadataRequest request = SubscribeMetadataRequest.newBuilder()
                .setClientName("sync-conflicts")
                .setPathPrefix(pathPrefix)
                .setSignature(otherSignature)
                .setSinceNs(readNanos)
                .setUntilNs(latest)
                .setClientSupportsBatching(true)
                .build();
        try (ChangeStream stream = filer.follow(request)) {
            for (Optional<SubscribeMetadataResponse> next = stream.next(); next.isPresent(); next = stream.next()) {
                add(next.get());
                next.get().getEventsList().forEach(this::add);
            }
        }
        readNanos = latest;
    }

    private void add(SubscribeMetadataResponse event) {
        if (event.getEventNotification().getSignaturesList().contains(otherSignature)) return;
        Change.of(event).ifPresent(change -> {
            synchronized (lock) {
                for (String path : change.paths()) {
                    boolean isDeletion = change.after()
                            .filter(entry -> entry.path().equals(path))
                            .isEmpty();
                    if (isTracked.test(path))
                        lastByPath.merge(path, new LastChange(change.timeNanos(), isDeletion), LastChange::or);
                }
            }
        });
    }

    /** Returns the time of the latest change to a path in nanoseconds since the epoch, or empty if there was none. */
    Optional<Long> latest(String path) {
        synchronized (lock) {
            return Optional.ofNullable(lastByPath.get(path)).map(LastChange::timeNanos);
        }
    }

    /** Returns whether the latest change to a path deleted it. */
    boolean isDeleted(String path) {
        synchronized (lock) {
            return Optional.ofNullable(lastByPath.get(path))
                    .filter(LastChange::isDeletion)
                    .isPresent();
        }
    }

    /** Evicts the changes up to the given time from memory. */
    void forget(long untilNanos) {
        synchronized (lock) {
            lastByPath.values().removeIf(last -> last.timeNanos <= untilNanos);
        }
    }

    /**
     * Returns whether a change wins over a concurrent one in the other cluster. The last writer wins, and ties go to
     * the filer with the higher signature, so both clusters reach the same decision.
     */
    static boolean wins(long timeNanos, int signature, long otherTimeNanos, int otherSignature) {
        return timeNanos != otherTimeNanos ? timeNanos > otherTimeNanos : signature > otherSignature;
    }
}
