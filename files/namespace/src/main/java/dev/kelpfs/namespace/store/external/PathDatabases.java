package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.RowName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A main database plus path-specific databases for the contents of certain directories. Paths in a path-specific
 * database are relative to its directory. The directory's own entry, key-value pairs and the filer's internal records
 * are in the main database. Source: docs/protocol/filer.md, Stored entries.
 */
final class PathDatabases implements FilerStore {
    private final FilerStore main;
    /** Path-specific databases by directory. The directories are never nested. */
    private final Map<String, FilerStore> others;

    PathDatabases(FilerStore main, Map<String, FilerStore> others) {
        this.main = main;
        this.others = new TreeMap<>(others);
    }

    /**
     * A directory resolved to the database that holds it.
     *
     * @param location the database's root directory; empty for the main database
     */
    private record Route(FilerStore database, String location, String directory) {}

    private Route route(String directory) {
        for (Map.Entry<String, FilerStore> other : others.entrySet()) {
            String location = other.getKey();
            if (directory.equals(location)) return new Route(other.getValue(), location, "/");
            if (directory.startsWith(location + "/")) {
                return new Route(other.getValue(), location, directory.substring(location.length()));
            }
        }
        return new Route(main, "", directory);
    }

    @Override
    public Optional<byte[]> find(String directory, String name) throws IOException {
        Route route = route(directory);
        return route.database.find(route.directory, name);
    }

    @Override
    public List<Optional<byte[]>> findAll(List<RowName> rows) throws IOException {
        return others.isEmpty() ? main.findAll(rows) : FilerStore.super.findAll(rows);
    }

    @Override
    public List<Row> list(String directory, String from, boolean inclusive, int limit) throws IOException {
        Route route = route(directory);
        return route.database.list(route.directory, from, inclusive, limit);
    }

    @Override
    public void requireListableTree(String directory) throws IOException {
        Route route = route(directory);
        route.database.requireListableTree(route.directory);
        for (Map.Entry<String, FilerStore> other : others.entrySet()) {
            if (other.getKey().startsWith(directory + "/")) other.getValue().requireListableTree("/");
        }
    }

    @Override
    public Optional<byte[]> value(byte[] key) throws IOException {
        return main.value(key);
    }

    @Override
    public void write(List<RowChange> changes) throws IOException {
        if (others.isEmpty()) {
            main.write(changes);
            return;
        }
        Map<FilerStore, List<RowChange>> byDatabase = new LinkedHashMap<>();
        for (RowChange change : changes) add(change, byDatabase);
        for (Map.Entry<FilerStore, List<RowChange>> each : byDatabase.entrySet())
            each.getKey().write(each.getValue());
    }

    private void add(RowChange change, Map<FilerStore, List<RowChange>> byDatabase) {
        Route route = route(change);
        byDatabase
                .computeIfAbsent(route.database, first -> new ArrayList<>())
                .add(
                        switch (change) {
                            case RowChange.Put put ->
                                new RowChange.Put(route.directory, put.name(), put.value(), put.secondsToLive());
                            case RowChange.Delete delete -> new RowChange.Delete(route.directory, delete.name());
                            case RowChange.Clear _ -> new RowChange.Clear(route.directory);
                            case RowChange.PutValue value -> value;
                        });
    }

    private Route route(RowChange change) {
        return switch (change) {
            case RowChange.Put put -> route(put.directory());
            case RowChange.Delete delete -> route(delete.directory());
            case RowChange.Clear clear -> route(clear.directory());
            case RowChange.PutValue _ -> new Route(main, "", "");
        };
    }

    /**
     * Returns whether these changes can be applied atomically, leaving one extra slot for deleting the write-ahead
     * record.
     */
    boolean canApplyAtomically(List<RowChange> changes) {
        return changes.size() < main.maxAtomicChanges()
                && (others.isEmpty() || changes.stream().allMatch(change -> route(change).database == main))
                && (main.maxAtomicBytes() == Long.MAX_VALUE
                        || changes.stream().mapToLong(PathDatabases::bytes).sum() <= main.maxAtomicBytes());
    }

    /**
     * Groups changes by database, keyed by the database's root directory. The main database's key is the empty string.
     */
    Map<String, List<RowChange>> byLocation(List<RowChange> changes) {
        Map<String, List<RowChange>> parts = new TreeMap<>();
        for (RowChange change : changes)
            parts.computeIfAbsent(route(change).location, first -> new ArrayList<>())
                    .add(change);
        return parts;
    }

    /** Returns whether a change goes to a path-specific database. */
    boolean isPathSpecific(RowChange change) {
        return !others.isEmpty() && route(change).database != main;
    }

    /** Returns the directories that have a dedicated database. */
    Set<String> locations() {
        return others.keySet();
    }

    private static long bytes(RowChange change) {
        return switch (change) {
            case RowChange.Put put -> bytes(put.directory()) + bytes(put.name()) + put.value().length;
            case RowChange.Delete delete -> bytes(delete.directory()) + bytes(delete.name());
            case RowChange.Clear clear -> bytes(clear.directory());
            case RowChange.PutValue put -> put.key().length + put.value().length;
        };
    }

    private static long bytes(String text) {
        return text.getBytes(UTF_8).length;
    }

    @Override
    public int maxAtomicChanges() {
        return others.isEmpty() ? main.maxAtomicChanges() : 1;
    }

    @Override
    public boolean isInMemory() {
        return main.isInMemory();
    }

    @Override
    public void sync() throws IOException {
        for (FilerStore other : others.values()) other.sync();
        main.sync();
    }

    @Override
    public void close() throws IOException {
        try (main) {
            IOException failure = new IOException("failed to close one or more databases");
            for (FilerStore other : others.values()) {
                try {
                    other.close();
                } catch (IOException e) {
                    failure.addSuppressed(e);
                }
            }
            if (failure.getSuppressed().length > 0) throw failure;
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(main.toString());
        others.forEach((location, database) -> text.append(", and paths below ")
                .append(location)
                .append(" in ")
                .append(database));
        return text.toString();
    }
}
