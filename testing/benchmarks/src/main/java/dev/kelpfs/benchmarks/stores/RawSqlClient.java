package dev.kelpfs.benchmarks.stores;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Raw client for the {@code filemeta} table of the {@code postgres2} and {@code mysql2} stores, on a dedicated
 * connection.
 */
final class RawSqlClient implements RawDatabaseClient {
    private final Connection connection;
    private final PreparedStatement insert;
    private final PreparedStatement insertTwo;
    private final PreparedStatement find;
    private final PreparedStatement list;

    RawSqlClient(Connection connection) throws SQLException {
        this.connection = connection;
        boolean isPostgres = connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
        String begin = "INSERT INTO filemeta (dirhash, name, directory, meta) VALUES (?, ?, ?, ?) ";
        String end = isPostgres
                ? "ON CONFLICT (dirhash, name) DO UPDATE SET meta = EXCLUDED.meta"
                : "ON DUPLICATE KEY UPDATE meta = VALUES(meta)";
        this.insert = connection.prepareStatement(begin + end);
        this.insertTwo = connection.prepareStatement(begin + ", (?, ?, ?, ?) " + end);
        this.find = connection.prepareStatement(
                "SELECT meta FROM filemeta WHERE dirhash = ? AND name = ? AND directory = ?");
        this.list = connection.prepareStatement(
                "SELECT name, meta FROM filemeta WHERE dirhash = ? AND name > ? AND directory = ? ORDER BY name LIMIT ?");
    }

    private static void bindKey(PreparedStatement statement, int first, String directory, String name)
            throws SQLException {
        statement.setLong(first, directory.hashCode());
        statement.setString(first + 1, name);
        statement.setString(first + 2, directory);
    }

    @Override
    public void insert(EntryRow... rows) throws SQLException {
        // A single statement is an implicit transaction.
        PreparedStatement statement = rows.length == 1 ? insert : insertTwo;
        int next = 1;
        for (EntryRow row : rows) {
            bindKey(statement, next, row.directory(), row.name());
            statement.setBytes(next + 3, row.value());
            next += 4;
        }
        statement.executeUpdate();
    }

    @Override
    public int find(String directory, String name) throws SQLException {
        bindKey(find, 1, directory, name);
        try (ResultSet rows = find.executeQuery()) {
            if (!rows.next()) throw new SQLException("no row " + directory + "/" + name);
            return rows.getBytes(1).length;
        }
    }

    @Override
    public int list(String directory, String from, int limit) throws SQLException {
        bindKey(list, 1, directory, from);
        list.setInt(4, limit);
        int count = 0;
        try (ResultSet rows = list.executeQuery()) {
            while (rows.next()) count += rows.getString(1).isEmpty() || rows.getBytes(2).length == 0 ? 0 : 1;
        }
        return count;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
