package dev.kelpfs.namespace.store.external;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.PendingEntries;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks pending rollbacks in path-specific databases, for changes that failed because such a database went down or
 * rejected some rows. The previous rows are restored when the next change needs that database, but readers see them
 * immediately. An unavailable database therefore blocks only the changes that need it. The pending rollbacks are
 * persisted in the main database. Not thread-safe.
 */
final class PendingRollbacks {
    /**
     * Circuit breaker threshold: if a database takes this long to fail, changes that need it fail fast for a while
     * instead of stalling all other changes.
     */
    private static final Duration SLOW_FAILURE_THRESHOLD = Duration.ofSeconds(1);

    private static final Duration FAIL_FAST_PERIOD = Duration.ofSeconds(5);

    private final PathDatabases database;
    private final Ticker ticker;
    private final Map<String, ChangeRecord> records = new TreeMap<>();
    /** The rows to restore, by location. */
    private final Map<String, List<RowChange>> before = new TreeMap<>();

    private final Map<String, Failure> failures = new TreeMap<>();

    private record Failure(long nanos, IOException reason) {}

    PendingRollbacks(PathDatabases database, Ticker ticker) {
        this.database = database;
        this.ticker = ticker;
        for (String location : database.locations()) records.put(location, new ChangeRecord(database, location));
    }

    /** Loads the rollbacks left by a previous run. */
    void resume() throws IOException {
        for (Map.Entry<String, ChangeRecord> each : records.entrySet()) {
            Optional<ChangeRecord.Recorded> recorded = each.getValue().read();
            if (recorded.isEmpty()) continue;
            if (SeaweedEvents.existAfter(recorded.get().time(), database)) forget(each.getKey());
            else before.put(each.getKey(), recorded.get().changes());
        }
    }

    /** Returns a view of the entries with the pending rollbacks applied. */
    EntryReader overlay(EntryReader stored) throws IOException {
        if (before.isEmpty()) return stored;
        PendingEntries entries = new PendingEntries(stored);
        for (List<RowChange> rows : before.values()) {
            for (RowChange row : rows) {
                if (row instanceof RowChange.Put put) {
                    entries.set(
                            EntryPath.of(put.directory(), put.name()),
                            Optional.of(RowValue.decode(put.name(), put.value())));
                } else if (row instanceof RowChange.Delete delete) {
                    entries.set(EntryPath.of(delete.directory(), delete.name()), Optional.empty());
                }
            }
        }
        return entries;
    }

    /**
     * Performs the pending rollbacks in the databases affected by the given changes.
     *
     * @throws IOException if one of them is unavailable
     */
    void restoreFor(List<RowChange> changes) throws IOException {
        restore(database.byLocation(changes).keySet());
    }

    /** Performs the pending rollbacks in all databases. */
    void restoreAll() throws IOException {
        restore(Set.copyOf(before.keySet()));
    }

    private void restore(Set<String> locations) throws IOException {
        for (String location : locations) {
            Failure last = failures.get(location);
            if (last != null && ticker.since(last.nanos).compareTo(FAIL_FAST_PERIOD) < 0)
                throw new IOException(last.reason.getMessage(), last.reason);
            List<RowChange> rows = before.get(location);
            if (rows == null) continue;
            // Skip unchanged rows: a full database rejects writes, which would block the deletes that free space.
            List<RowChange> changed = new ArrayList<>();
            for (RowChange row : rows) if (isChanged(row)) changed.add(row);
            if (!changed.isEmpty()) write(changed);
            forget(location);
            before.remove(location);
        }
    }

    private boolean isChanged(RowChange row) throws IOException {
        return switch (row) {
            case RowChange.Put put ->
                database.find(put.directory(), put.name())
                        .filter(now -> Arrays.equals(now, put.value()))
                        .isEmpty();
            case RowChange.Delete delete ->
                database.find(delete.directory(), delete.name()).isPresent();
            case RowChange.Clear _, RowChange.PutValue _ -> true;
        };
    }

    private void forget(String location) throws IOException {
        ChangeRecord record = Objects.requireNonNull(records.get(location));
        Optional<RowChange> removal = record.removal();
        if (removal.isEmpty()) return;
        database.write(List.of(removal.get()));
        record.removed();
    }

    /** Reads the rows that a change would replace. */
    PreflightRows read(List<RowChange> changes, EntryReader entries, Instant now) throws IOException {
        return trackingFailures(
                database.byLocation(changes).keySet(), () -> PreflightRows.of(changes, database, entries, now));
    }

    /** Writes rows, in one batch per database. */
    void write(List<RowChange> rows) throws IOException {
        for (Map.Entry<String, List<RowChange>> part : database.byLocation(rows).entrySet()) {
            trackingFailures(Set.of(part.getKey()), () -> {
                database.write(part.getValue());
                return part;
            });
        }
    }

    private interface Call<T> {
        T run() throws IOException;
    }

    /** Runs a call, tripping the circuit breaker for these databases if it fails slowly. */
    private <T> T trackingFailures(Set<String> locations, Call<T> call) throws IOException {
        long begin = ticker.nanos();
        try {
            return call.run();
        } catch (IOException e) {
            if (ticker.since(begin).compareTo(SLOW_FAILURE_THRESHOLD) >= 0) {
                for (String location : locations)
                    if (!location.isEmpty()) failures.put(location, new Failure(ticker.nanos(), e));
            }
            throw e;
        }
    }

    /**
     * Defers the rollback of rows in path-specific databases until those databases are needed.
     *
     * @return the rows for the main database
     */
    List<RowChange> defer(List<RowChange> rows, Instant now) throws IOException {
        List<RowChange> first = List.of();
        for (Map.Entry<String, List<RowChange>> part : database.byLocation(rows).entrySet()) {
            if (part.getKey().isEmpty()) {
                first = part.getValue();
                continue;
            }
            Objects.requireNonNull(records.get(part.getKey())).write(part.getValue(), now);
            before.put(part.getKey(), part.getValue());
        }
        return first;
    }
}
