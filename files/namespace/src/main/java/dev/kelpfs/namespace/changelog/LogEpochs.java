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
 * The epochs of a replicated change log, one per process start. A power failure can lose events that peers have already
 * received, and events after the restart can have earlier timestamps than the lost ones, because timestamps follow
 * other filers' clocks. The epoch history determines how much of a peer's position is still valid after such a loss.
 */
final class LogEpochs {
    private static final ByteString KEY = ByteString.copyFromUtf8("kelp.starts");
    /** Maximum number of epochs retained, or about three years of daily restarts. */
    private static final int MAX_EPOCHS = 1000;
    /** Number of consecutive epochs that are guaranteed never to assign the same timestamp. */
    private static final int TIMESTAMP_STRIDE = 1 << 10;

    private final LogStart current;
    /** The recorded epochs, oldest first. Excludes the current epoch until it is recorded. */
    private volatile List<LogStart> starts;

    private LogEpochs(LogStart current, List<LogStart> starts) {
        this.current = current;
        this.starts = starts;
    }

    /**
     * Loads the recorded epochs.
     *
     * @param id a random, nonzero id for the current epoch
     */
    static LogEpochs open(EntryStore store, long id, long openedNanos) throws IOException {
        return new LogEpochs(
                LogStart.newBuilder().setId(id).setOpenedNs(openedNanos).build(), read(store));
    }

    /**
     * Returns the start time of the latest recorded epoch, or 0 if there is none. Events after that time may have been
     * lost locally but exist on other filers.
     */
    static long latestNanos(EntryStore store) throws IOException {
        List<LogStart> before = read(store);
        return before.isEmpty() ? 0 : before.getLast().getOpenedNs();
    }

    /**
     * Returns the start time for a new epoch.
     *
     * @param earliestNanos the lower bound; the result is at most a microsecond later
     */
    static long nextNanos(EntryStore store, long earliestNanos) throws IOException {
        return alignToEpoch(latestNanos(store) + 1, earliestNanos);
    }

    /**
     * Rounds a timestamp up to the next value that this epoch may assign. Each epoch uses different low bits, so that a
     * timestamp lost in a power failure is never reused and peers cannot mistake two different changes for the same
     * one.
     */
    static long alignToEpoch(long openedNanos, long earliestNanos) {
        return earliestNanos + Math.floorMod(openedNanos - earliestNanos, TIMESTAMP_STRIDE);
    }

    private static List<LogStart> read(EntryStore store) throws IOException {
        Optional<ByteString> saved = store.value(KEY);
        return saved.isEmpty()
                ? List.of()
                : List.copyOf(
                        dev.kelpfs.wire.kelp.LogEpochs.parseFrom(saved.get()).getStartsList());
    }

    /**
     * Returns the store change that records the current epoch. It must be durable before any position is sent to
     * another filer.
     */
    StoreChange record() {
        List<LogStart> all = new ArrayList<>(starts);
        all.add(current);
        starts = List.copyOf(all.subList(Math.max(0, all.size() - MAX_EPOCHS), all.size()));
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
     * Returns the timestamp up to which a peer at this position matches the local log. Any later events that the peer
     * has may have been lost locally.
     */
    long valid(LogPosition position) {
        // Positions saved by older releases have no epoch id.
        if (position.start() == 0 || position.start() == current.getId()) return position.nanos();
        long nanos = Math.min(position.nanos(), current.getOpenedNs());
        // An unknown epoch id comes either from a copy of this store that has since diverged or, if the history is
        // full, from before the oldest retained epoch.
        boolean isLater =
                starts.size() >= MAX_EPOCHS && starts.stream().noneMatch(start -> start.getId() == position.start());
        for (LogStart start : starts) {
            if (isLater) nanos = Math.min(nanos, start.getOpenedNs());
            isLater |= start.getId() == position.start();
        }
        return nanos;
    }
}
