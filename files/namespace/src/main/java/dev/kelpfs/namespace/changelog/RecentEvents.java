package dev.kelpfs.namespace.changelog;

import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Caches the latest events, so that nearly caught-up subscribers need not read the store. Without subscribers it stays
 * empty, because copying its content is most of the garbage collector's work under load. Thread-safe.
 */
final class RecentEvents {
    private static final int MAX_EVENTS = 1024;
    private static final long MAX_BYTES = 1 << 20;

    private final Deque<SubscribeMetadataResponse> events = new ArrayDeque<>();
    /** All events after this time are cached. */
    private long afterNanos;

    private long bytes;

    /** The number of events added since the cache was last read. */
    private long unread;

    /**
     * Creates an empty cache.
     *
     * @param afterNanos a time at or after the latest existing event
     */
    RecentEvents(long afterNanos) {
        this.afterNanos = afterNanos;
    }

    /** Adds events that have been written to the store, in timestamp order. */
    synchronized void add(List<SubscribeMetadataResponse> committed) {
        unread += committed.size();
        if (unread > MAX_EVENTS && !committed.isEmpty()) {
            invalidate(committed.getLast().getTsNs());
            return;
        }
        for (SubscribeMetadataResponse event : committed) {
            events.addLast(event);
            bytes += event.getSerializedSize();
        }
        while (events.size() > MAX_EVENTS || bytes > MAX_BYTES) {
            SubscribeMetadataResponse oldest = events.removeFirst();
            bytes -= oldest.getSerializedSize();
            afterNanos = oldest.getTsNs();
        }
    }

    /**
     * Clears the cache after a failed write, when it is unknown which events up to {@code untilNanos} reached the
     * store.
     */
    synchronized void invalidate(long untilNanos) {
        events.clear();
        bytes = 0;
        afterNanos = untilNanos;
    }

    /** Returns the events after the given time, oldest first, or empty if they are not all cached. */
    synchronized Optional<List<SubscribeMetadataResponse>> after(long nanos) {
        unread = 0;
        if (nanos < afterNanos) return Optional.empty();
        List<SubscribeMetadataResponse> found = new ArrayList<>();
        for (Iterator<SubscribeMetadataResponse> latest = events.descendingIterator(); latest.hasNext(); ) {
            SubscribeMetadataResponse event = latest.next();
            if (event.getTsNs() <= nanos) break;
            found.add(event);
        }
        Collections.reverse(found);
        return Optional.of(found);
    }
}
