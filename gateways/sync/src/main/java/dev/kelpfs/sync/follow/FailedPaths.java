package dev.kelpfs.sync.follow;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.core.Backoff;
import dev.kelpfs.sync.follow.FollowerStatus.FailedPath;
import dev.kelpfs.wire.kelp.FailedChanges;
import dev.kelpfs.wire.kelp.FailedChanges.Item;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The retry list: paths whose changes could not be applied. The offset advances past them, so they are persisted
 * alongside it. Each path is retried with exponential backoff from 5 seconds to 5 minutes. Not thread-safe.
 */
final class FailedPaths {
    /** Maximum number of failed paths. Beyond this the target itself is probably broken, and the follower waits. */
    static final int MAX_PATHS = 10_000;

    /** Reason recorded for a path that has not failed but is waiting for other changes. */
    static final String WAITING = "";
    /**
     * Maximum number of retries for a deferred path, about half an hour in total. After that it is dropped, because a
     * directory with entries that exist only on the target never becomes empty.
     */
    private static final int MAX_WAITS = 11;

    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(5), Duration.ofSeconds(320));
    private static final int MAX_REASON_CHARACTERS = 500;
    private static final int MAX_EXAMPLES = 100;

    /**
     * A failed path and its retry schedule.
     *
     * @param dueNanos ticker time of the next attempt
     */
    private record Failure(Item item, long dueNanos) {
        boolean isWaiting() {
            return item.getReason().equals(WAITING);
        }
    }

    private final Map<String, Failure> byPath = new LinkedHashMap<>();
    private long version;

    /**
     * Records a failed attempt for a path. Drops a deferred path once it has exceeded {@code MAX_WAITS}.
     *
     * @return false if there are too many failed paths
     */
    boolean add(String path, long timeNanos, String reason, long nowNanos) {
        Failure known = byPath.get(path);
        if (known == null && byPath.size() >= MAX_PATHS) return false;
        boolean isWaiting = reason.equals(WAITING);
        // Reset the count when a failed path becomes deferred: the target may have been down for hours, and the changes
        // that this path depends on may still be pending.
        int attempts = known == null || (isWaiting && !known.isWaiting()) ? 1 : known.item.getAttempts() + 1;
        if (isWaiting && attempts > MAX_WAITS) {
            resolve(path);
            return true;
        }
        String shortReason =
                reason.length() > MAX_REASON_CHARACTERS ? reason.substring(0, MAX_REASON_CHARACTERS) : reason;
        Item item = Item.newBuilder()
                .setPath(path)
                .setReason(shortReason)
                .setAttempts(attempts)
                .setTsNs(known == null ? timeNanos : Math.max(timeNanos, known.item.getTsNs()))
                .build();
        byPath.put(path, new Failure(item, nowNanos + BACKOFF.after(attempts).toNanos()));
        version++;
        return true;
    }

    /**
     * Removes a path that is now up to date.
     *
     * @return whether it had failed before
     */
    boolean resolve(String path) {
        Failure known = byPath.remove(path);
        if (known == null) return false;
        version++;
        return !known.isWaiting();
    }

    boolean has(String path) {
        return byPath.containsKey(path);
    }

    /** Returns up to {@code limit} paths that are due for a retry, and reschedules them after their backoff. */
    List<Item> takeDue(long nowNanos, int limit) {
        List<Item> due = new ArrayList<>();
        for (Map.Entry<String, Failure> each : byPath.entrySet()) {
            if (due.size() == limit) break;
            Failure failure = each.getValue();
            if (nowNanos - failure.dueNanos < 0) continue;
            due.add(failure.item);
            each.setValue(new Failure(
                    failure.item,
                    nowNanos + BACKOFF.after(failure.item.getAttempts()).toNanos()));
        }
        return due;
    }

    /** Makes all paths due immediately. */
    void retryAll(long nowNanos) {
        byPath.replaceAll((path, failure) -> new Failure(failure.item, nowNanos));
    }

    List<Item> all() {
        return byPath.values().stream().map(Failure::item).toList();
    }

    /** Returns the oldest failed paths, for display. */
    List<FailedPath> examples() {
        return byPath.values().stream()
                .filter(each -> !each.isWaiting())
                .limit(MAX_EXAMPLES)
                .map(Failure::item)
                .map(item -> new FailedPath(item.getPath(), item.getReason(), item.getAttempts()))
                .toList();
    }

    /** Returns the number of failed paths, excluding those that are only waiting for other changes. */
    int failed() {
        return (int) byPath.values().stream().filter(each -> !each.isWaiting()).count();
    }

    /** Returns a counter that is incremented whenever the paths or their reasons change. */
    long version() {
        return version;
    }

    /** Returns the serialized form, which is empty if there are no paths. */
    ByteString encode() {
        return FailedChanges.newBuilder().addAllItems(all()).build().toByteString();
    }

    /** Restores the persisted failed paths and makes them due for an immediate retry. */
    void restore(ByteString stored, long nowNanos) throws InvalidProtocolBufferException {
        for (Item item : FailedChanges.parseFrom(stored).getItemsList()) {
            byPath.put(item.getPath(), new Failure(item, nowNanos));
        }
    }
}
