package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.kelp.LogStart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The epochs (process starts) of a change log that other filers follow. A power failure can lose the latest events,
 * which others may already have, and subsequent events can have earlier timestamps because timestamps follow other
 * filers' clocks. This list determines how much of a position from before such a loss is still valid.
 */
final class LogEpochs {
    private static final ByteString KEY = ByteString.copyFromUtf8("kelp.starts");
    /** Three years of history for a filer that restarts daily. */
    private static final int MAX_STARTS = 1000;
    /** Number of consecutive starts that are guaranteed to assign distinct timestamps. */
    private static final int TIMESTAMP_STRIDE = 1 << 10;

    private final LogStart current;
    /** The recorded starts, oldest first. Excludes the current one until it is recorded. */
    private volatile List<LogStart> starts;

    private LogEpochs(LogStart current, List<LogStart> starts) {
        this.current = current;
        this.starts = starts;
    }

    /**
     * Loads the recorded starts.
     *
     * @param id a random, nonzero id for the current start
     */
    static LogEpochs open(EntryStore store, long id, long openedNanos) throws IOException {
        return new LogEpochs(
                LogStart.newBuilder().setId(id).setOpenedNs(openedNanos).build(), read(store));
    }

    /**
     * Returns the position of the latest recorded start, or 0 if there is none. Events after it may have been lost
     * locally but exist on other filers.
     */
    static long latestNanos(EntryStore store) throws IOException {
        List<LogStart> before = read(store);
        return before.isEmpty() ? 0 : before.getLast().getOpenedNs();
    }

    /**
     * Returns the position for the next start.
     *
     * @param earliestNanos the lower bound; the result is at most a microsecond later
     */
    static long nextNanos(EntryStore store, long earliestNanos) throws IOException {
        return alignToStart(latestNanos(store) + 1, earliestNanos);
    }

    /**
     * Returns the first timestamp at or after the given one that this start may assign. Starts partition the timestamps
     * by their low bits. Otherwise a timestamp assigned before a power loss could be reused, and other filers would
     * mistake two different changes for the same one.
     */
    static long alignToStart(long openedNanos, long earliestNanos) {
        return earliestNanos + Math.floorMod(openedNanos - earliestNanos, TIMESTAMP_STRIDE);
    }

    private static List<LogStart> read(EntryStore store) throws IOException {
        Optional<ByteString> saved = store.value(KEY);
        return saved.isEmpty()
                ? List.of()
                : List.copyOf(
                        dev.kelpfs.wire.kelp.LogEpochs.parseFrom(saved.get()).getStartsList());
    }

    /** Returns the change that records this start. It must be durable before any position is given to another filer. */
    StoreChange record() {
        List<LogStart> all = new ArrayList<>(starts);
        all.add(current);
        starts = List.copyOf(all.subList(Math.max(0, all.size() - MAX_STARTS), all.size()));
        return new StoreChange.PutValue(
                KEY,
                dev.kelpfs.wire.kelp.LogEpochs.newBuilder()
                        .addAllStarts(starts)
                        .build()
                        .toByteString());
    }

    long current() {
        return current.getId();
    }

    long openedNanos() {
        return current.getOpenedNs();
    }

    /**
     * Returns the timestamp of the latest local event that a filer at this position has. Anything it has beyond that
     * may have been lost locally.
     */
    long valid(LogPosition position) {
        // Earlier releases did not record which start a position belongs to.
        if (position.start() == 0 || position.start() == current.getId()) return position.nanos();
        long nanos = Math.min(position.nanos(), current.getOpenedNs());
        // An unknown start either belongs to a copy of this store, after it was copied, or is older than everything in
        // a full list.
        boolean isLater =
                starts.size() >= MAX_STARTS && starts.stream().noneMatch(start -> start.getId() == position.start());
        for (LogStart start : starts) {
            if (isLater) nanos = Math.min(nanos, start.getOpenedNs());
            isLater |= start.getId() == position.start();
        }
        return nanos;
    }
}
