package dev.kelpfs.namespace.store.external;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.PendingEntries;
import dev.kelpfs.filerstore.RowChange;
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
 * Rows of databases for single directories that belong to changes which were not made, because such a database went away or refused a part
 * of one. What was there before comes back when the next change needs that database, and readers see it from the beginning. So a database
 * that is away holds up nobody who does not need it. The first database keeps this over a restart. For one thread.
 */
final class PendingRollbacks {
    /** After a failure that took so long, changes fail at once for a while. Otherwise all others would wait each time. */
    private static final Duration SLOW = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final PathDatabases database;
    private final Ticker ticker;
    private final Map<String, ChangeRecord> records = new TreeMap<>();
    /** What was there before, by location. */
    private final Map<String, List<RowChange>> before = new TreeMap<>();
    private final Map<String, Failure> failures = new TreeMap<>();

    private record Failure(long nanos, IOException reason) {}

    PendingRollbacks(PathDatabases database, Ticker ticker) {
        this.database = database;
        this.ticker = ticker;
        for (String location : database.locations()) records.put(location, new ChangeRecord(database, location));
    }

    /** Reads what an earlier process has left. */
    void resume() throws IOException {
        for (Map.Entry<String, ChangeRecord> each : records.entrySet()) {
            Optional<ChangeRecord.Recorded> left = each.getValue().read();
            if (left.isEmpty()) continue;
            if (ReferenceEvents.areThereAfter(left.get().time(), database)) forget(each.getKey());
            else before.put(each.getKey(), left.get().changes());
        }
    }

    /** The entries without what was withdrawn. */
    EntryReader over(EntryReader stored) throws IOException {
        if (before.isEmpty()) return stored;
        PendingEntries entries = new PendingEntries(stored);
        for (List<RowChange> rows : before.values()) {
            for (RowChange row : rows) {
                if (row instanceof RowChange.Put put) {
                    entries.set(EntryPath.of(put.directory(), put.name()), Optional.of(RowValue.decode(put.name(), put.value())));
                } else if (row instanceof RowChange.Delete delete) {
                    entries.set(EntryPath.of(delete.directory(), delete.name()), Optional.empty());
                }
            }
        }
        return entries;
    }

    /**
     * Brings back what was there before in the databases that have to make some of these changes.
     *
     * @throws IOException if one of them is away
     */
    void restoreFor(List<RowChange> changes) throws IOException {
        restore(database.byLocation(changes).keySet());
    }

    /** The same for all databases. */
    void restoreAll() throws IOException {
        restore(Set.copyOf(before.keySet()));
    }

    private void restore(Set<String> locations) throws IOException {
        for (String location : locations) {
            Failure last = failures.get(location);
            if (last != null && ticker.since(last.nanos).compareTo(PAUSE) < 0) throw new IOException(last.reason.getMessage(), last.reason);
            List<RowChange> rows = before.get(location);
            if (rows == null) continue;
            // Most of them were not written. A database that is full would refuse them, and could not be emptied.
            List<RowChange> changed = new ArrayList<>();
            for (RowChange row : rows) if (isChanged(row)) changed.add(row);
            if (!changed.isEmpty()) write(changed);
            forget(location);
            before.remove(location);
        }
    }

    private boolean isChanged(RowChange row) throws IOException {
        return switch (row) {
            case RowChange.Put put -> database.find(put.directory(), put.name()).filter(now -> Arrays.equals(now, put.value())).isEmpty();
            case RowChange.Delete delete -> database.find(delete.directory(), delete.name()).isPresent();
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

    /** What a change would replace. */
    PreflightRows read(List<RowChange> changes, EntryReader entries, Instant now) throws IOException {
        return noting(database.byLocation(changes).keySet(), () -> PreflightRows.of(changes, database, entries, now));
    }

    /** Writes rows, those of each database together. */
    void write(List<RowChange> rows) throws IOException {
        for (Map.Entry<String, List<RowChange>> part : database.byLocation(rows).entrySet()) {
            noting(Set.of(part.getKey()), () -> {
                database.write(part.getValue());
                return part;
            });
        }
    }

    private interface Call<T> {
        T run() throws IOException;
    }

    /** Notes if it takes long to see that one of these databases is away. */
    private <T> T noting(Set<String> locations, Call<T> call) throws IOException {
        long begin = ticker.nanos();
        try {
            return call.run();
        } catch (IOException failed) {
            if (ticker.since(begin).compareTo(SLOW) >= 0) {
                for (String location : locations) if (!location.isEmpty()) failures.put(location, new Failure(ticker.nanos(), failed));
            }
            throw failed;
        }
    }

    /** Keeps the rows of other databases than the first one until these are needed. @return the rows of the first one */
    List<RowChange> keep(List<RowChange> rows, Instant now) throws IOException {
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
