package dev.kelpfs.filerstore.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.kelpfs.core.Md5;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.GroupedReads;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.RowName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stores rows in the tables of an SQL database. A key-value pair is also a row in {@code filemeta}: its directory is
 * the start of the key in Base64, and its name is the rest. Source: docs/protocol/filer.md, Stored entries.
 */
final class SqlStore implements FilerStore {
    private static final int MAX_TRANSACTION_CHANGES = 50_000;
    private static final int KEY_BYTES_IN_DIRECTORY = 8;
    private static final int MAX_CONCURRENT_READS = 4;
    private static final int MAX_ROWS_PER_READ = 64;

    private final HikariDataSource connections;
    private final String place;
    private final Dialect dialect;
    private final Tables tables;
    private final WriterFence fence;
    /** Batchers for single-row reads, by table. */
    private final Map<String, GroupedReads<RowAddress>> reads = new ConcurrentHashMap<>();

    /** The key of a row in a table. */
    private record RowAddress(long hash, String directory, String name) {}

    private SqlStore(HikariDataSource connections, String place, Dialect dialect, Tables tables) {
        this.connections = connections;
        this.place = place;
        this.dialect = dialect;
        this.tables = tables;
        this.fence = new WriterFence(dialect);
    }

    /** Opens the store, creating the main table if it is missing. */
    static SqlStore open(HikariDataSource connections, String place, Tables tables) throws IOException {
        SqlStore store = new SqlStore(connections, place, tables.dialect(), tables);
        try {
            store.withConnection(connection -> store.tables.findOrCreate(connection, Tables.MAIN));
            return store;
        } catch (IOException | RuntimeException e) {
            connections.close();
            throw e;
        }
    }

    private interface Call<T> {
        T run(Connection connection) throws SQLException;
    }

    private <T> T withConnection(Call<T> call) throws IOException {
        try (Connection connection = connections.getConnection()) {
            return call.run(connection);
        } catch (SQLException e) {
            throw new IOException("filer metadata store (" + place + ") failed: " + e.getMessage(), e);
        }
    }

    @Override
    public Optional<byte[]> find(String directory, String name) throws IOException {
        Tables.Place at = tables.place(directory);
        return find(at.table(), hash(at.directory()), at.directory(), name);
    }

    @Override
    public List<Optional<byte[]>> findAll(List<RowName> rows) throws IOException {
        List<String> from = rows.stream()
                .map(row -> tables.place(row.directory()).table())
                .distinct()
                .toList();
        if (dialect != Dialect.POSTGRES || from.size() != 1) return FilerStore.super.findAll(rows);
        return reads(from.getFirst())
                .readAll(rows.stream()
                        .map(row -> {
                            String directory = tables.place(row.directory()).directory();
                            return new RowAddress(hash(directory), directory, row.name());
                        })
                        .toList());
    }

    @Override
    public Optional<byte[]> value(byte[] key) throws IOException {
        return find(Tables.MAIN, hashOf(key), directoryOf(key), nameOf(key));
    }

    private Optional<byte[]> find(String table, long hash, String directory, String name) throws IOException {
        RowAddress row = new RowAddress(hash, directory, name);
        return dialect == Dialect.POSTGRES ? reads(table).read(row) : find(table, row);
    }

    private GroupedReads<RowAddress> reads(String table) {
        return reads.computeIfAbsent(
                table,
                first -> new GroupedReads<>(
                        MAX_CONCURRENT_READS,
                        MAX_ROWS_PER_READ,
                        rows -> rows.size() == 1 ? List.of(find(table, rows.getFirst())) : findAll(table, rows)));
    }

    private List<Optional<byte[]>> findAll(String table, List<RowAddress> rows) throws IOException {
        return withConnection(connection -> {
            if (tables.find(connection, table).isEmpty())
                return rows.stream().map(row -> Optional.<byte[]>empty()).toList();
            try (PreparedStatement statement = connection.prepareStatement(dialect.findAll(table))) {
                statement.setArray(
                        1,
                        connection.createArrayOf(
                                "bigint", rows.stream().map(RowAddress::hash).toArray()));
                statement.setArray(
                        2,
                        connection.createArrayOf(
                                "text", rows.stream().map(RowAddress::name).toArray()));
                statement.setArray(
                        3,
                        connection.createArrayOf(
                                "text", rows.stream().map(RowAddress::directory).toArray()));
                List<Optional<byte[]>> found = new ArrayList<>();
                try (ResultSet values = statement.executeQuery()) {
                    while (values.next()) found.add(Optional.ofNullable(values.getBytes(1)));
                }
                return found;
            }
        });
    }

    private Optional<byte[]> find(String table, RowAddress row) throws IOException {
        return withConnection(connection -> {
            if (tables.find(connection, table).isEmpty()) return Optional.empty();
            String query = "SELECT name, meta FROM " + dialect.quoted(table)
                    + " WHERE dirhash = ? AND name = ? AND directory = ?";
            try (PreparedStatement statement = connection.prepareStatement(query)) {
                bind(statement, row.hash(), row.name(), row.directory());
                try (ResultSet rows = statement.executeQuery()) {
                    return rows.next() && row.name().equals(rows.getString(1))
                            ? Optional.of(rows.getBytes(2))
                            : Optional.empty();
                }
            }
        });
    }

    @Override
    public List<Row> list(String directory, String from, boolean inclusive, int limit) throws IOException {
        Tables.Place at = tables.place(directory);
        return withConnection(connection -> {
            Optional<Tables.Table> table = tables.find(connection, at.table());
            if (table.isEmpty()) return List.of();
            String name = table.get().isOrdered() ? "name" : "name COLLATE \"C\"";
            String query = "SELECT name, meta FROM " + dialect.quoted(at.table()) + " WHERE dirhash = ? AND " + name
                    + (inclusive ? " >= ?" : " > ?") + " AND directory = ? ORDER BY " + name + " LIMIT " + limit;
            try (PreparedStatement statement = connection.prepareStatement(query)) {
                bind(statement, hash(at.directory()), from, at.directory());
                List<Row> found = new ArrayList<>();
                try (ResultSet rows = statement.executeQuery()) {
                    while (rows.next()) found.add(new Row(rows.getString(1), rows.getBytes(2)));
                }
                return found;
            }
        });
    }

    @Override
    public boolean fencesDelayedWrites() {
        return true;
    }

    @Override
    public int maxAtomicChanges() {
        return MAX_TRANSACTION_CHANGES;
    }

    @Override
    public void write(List<RowChange> changes) throws IOException {
        withConnection(connection -> {
            Map<String, List<Object[]>> statements = new LinkedHashMap<>();
            Set<String> deletedBuckets = new LinkedHashSet<>();
            for (RowChange change : changes) {
                add(change, connection, statements);
                if (change instanceof RowChange.Delete(String directory, String name)
                        && tables.isBucket(directory, name)) {
                    deletedBuckets.add(name);
                }
            }
            fence.transact(connection, () -> {
                for (Map.Entry<String, List<Object[]>> each : statements.entrySet())
                    run(connection, each.getKey(), each.getValue());
            });
            for (String bucket : deletedBuckets) {
                tables.dropIfEmpty(connection, bucket);
                reads.remove(bucket);
            }
            return true;
        });
    }

    private static void run(Connection connection, String query, List<Object[]> rows) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (Object[] row : rows) {
                bind(statement, row);
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    private void add(RowChange change, Connection connection, Map<String, List<Object[]>> statements)
            throws SQLException {
        switch (change) {
            case RowChange.Put put -> {
                Tables.Place at = tables.place(put.directory());
                requireName(tables.findOrCreate(connection, at.table()), put.name());
                statements
                        .computeIfAbsent(dialect.put(at.table()), missing -> new ArrayList<>())
                        .add(new Object[] {hash(at.directory()), put.name(), at.directory(), put.value()});
            }
            case RowChange.Delete delete -> {
                Tables.Place at = tables.place(delete.directory());
                Optional<Tables.Table> table = tables.find(connection, at.table());
                // Skip names that the table cannot hold: with a PAD SPACE collation, this would delete the row whose
                // name has no trailing spaces.
                if (table.isEmpty() || !table.get().canHold(delete.name())) return;
                delete(at.table(), statements).add(new Object[] {hash(at.directory()), delete.name(), at.directory()});
            }
            case RowChange.Clear clear -> {
                Tables.Place at = tables.place(clear.directory());
                if (tables.find(connection, at.table()).isEmpty()) return;
                statements
                        .computeIfAbsent(
                                "DELETE FROM " + dialect.quoted(at.table()) + " WHERE dirhash = ? AND directory = ?",
                                missing -> new ArrayList<>())
                        .add(new Object[] {hash(at.directory()), at.directory()});
            }
            case RowChange.PutValue put -> {
                Object[] place = {hashOf(put.key()), nameOf(put.key()), directoryOf(put.key())};
                if (put.value().length == 0) {
                    delete(Tables.MAIN, statements).add(place);
                } else {
                    statements
                            .computeIfAbsent(dialect.put(Tables.MAIN), missing -> new ArrayList<>())
                            .add(new Object[] {place[0], place[1], place[2], put.value()});
                }
            }
        }
    }

    private List<Object[]> delete(String table, Map<String, List<Object[]>> statements) {
        return statements.computeIfAbsent(
                "DELETE FROM " + dialect.quoted(table) + " WHERE dirhash = ? AND name = ? AND directory = ?",
                missing -> new ArrayList<>());
    }

    /** Checks that the table can store a name. SeaweedFS's MySQL tables pad names with spaces before comparing them. */
    private static void requireName(Tables.Table table, String name) throws SQLException {
        if (table.canHold(name)) return;
        throw new SQLException("table " + table.name()
                + " cannot distinguish names that end with a space or contain control characters, such as \"" + name
                + "\". Run: ALTER TABLE `" + table.name()
                + "` MODIFY name VARCHAR(766) COLLATE utf8mb4_nopad_bin NOT NULL; (MySQL: utf8mb4_0900_bin)");
    }

    private static void bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            switch (values[i]) {
                case Long number -> statement.setLong(i + 1, number);
                case byte[] bytes -> statement.setBytes(i + 1, bytes);
                default -> statement.setString(i + 1, values[i].toString());
            }
        }
    }

    static long hash(String directory) {
        return ByteBuffer.wrap(Md5.of(directory.getBytes(UTF_8))).getLong();
    }

    private static long hashOf(byte[] key) {
        return ByteBuffer.wrap(Arrays.copyOf(key, KEY_BYTES_IN_DIRECTORY)).getLong();
    }

    private static String directoryOf(byte[] key) {
        return Base64.getEncoder().encodeToString(Arrays.copyOf(key, KEY_BYTES_IN_DIRECTORY));
    }

    private static String nameOf(byte[] key) {
        return key.length <= KEY_BYTES_IN_DIRECTORY
                ? ""
                : Base64.getEncoder().encodeToString(Arrays.copyOfRange(key, KEY_BYTES_IN_DIRECTORY, key.length));
    }

    @Override
    public Optional<String> durabilityProblem() {
        Optional<String> query = dialect.findNonDurableSettings();
        if (query.isEmpty()) return Optional.empty();
        List<String> problems = new ArrayList<>();
        try (Connection connection = connections.getConnection();
                PreparedStatement statement = connection.prepareStatement(query.get());
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) problems.add(rows.getString(1));
        } catch (SQLException e) {
            // Compatible databases, such as CockroachDB and TiDB, may lack these settings.
            return Optional.empty();
        }
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
    }

    /**
     * Does nothing, because commits reach disk before they are acknowledged, unless the server is configured otherwise.
     */
    @Override
    public void sync() {}

    @Override
    public void close() {
        connections.close();
    }

    @Override
    public String toString() {
        return place;
    }
}
