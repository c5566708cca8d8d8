package com.example.filerstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.FilerStoreProvider;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.filerstore.StoreSettings;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;

/**
 * A template that stores a filer's metadata in any database with a JDBC driver. Copy this project and adapt it as
 * needed. Everything is stored in one table with three columns: the SHA-256 of the directory, the UTF-8 name, and the
 * value. Names are stored as bytes rather than text, because databases differ in how they case-fold, trim and sort
 * text.
 */
public final class JdbcStore implements FilerStoreProvider {
    private static final String CREATE =
            "CREATE TABLE filer_names (dir BINARY(32), name VARBINARY(1020), meta BLOB, PRIMARY KEY (dir, name))";

    /** Returns the filer.toml section name, which must start with "plugin.". */
    @Override
    public Set<String> types() {
        return Set.of("plugin.jdbc");
    }

    @Override
    public FilerStore open(StoreSettings settings) throws ConfigurationException, IOException {
        String url = settings.text("url", "");
        if (url.isEmpty())
            throw new ConfigurationException(settings.key("url") + " is required, for example jdbc:sqlite:names.db");
        Properties login = new Properties();
        login.setProperty("user", settings.text("username", ""));
        login.setProperty("password", settings.text("password", ""));
        Database database = new Database(url, login);
        database.prepareTable(settings.text("create", CREATE));
        return database;
    }

    private static final class Database implements FilerStore {
        private static final int MAX_CONNECTIONS = 16;
        private static final int TIMEOUT_SECONDS = 10;
        /** The pseudo-directory that holds key-value pairs, indexed by key hash. */
        private static final byte[] VALUES = new byte[32];

        private final String url;
        private final Properties login;
        private final Semaphore permits = new Semaphore(MAX_CONNECTIONS);
        private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();

        Database(String url, Properties login) {
            this.url = url;
            this.login = login;
        }

        void prepareTable(String create) throws IOException {
            using(connection -> {
                if (!hasTable(connection, "filer_names") && !hasTable(connection, "FILER_NAMES")) {
                    try (Statement statement = connection.createStatement()) {
                        statement.execute(create);
                    }
                }
                return true;
            });
        }

        /**
         * Returns whether the table exists. Searches only the current catalog and schema, since another filer may have
         * a table of the same name on this database server.
         */
        private static boolean hasTable(Connection connection, String name) throws SQLException {
            try (ResultSet found =
                    connection.getMetaData().getTables(connection.getCatalog(), connection.getSchema(), name, null)) {
                return found.next();
            }
        }

        @Override
        public Optional<byte[]> find(String directory, String name) throws IOException {
            return find(hash(directory.getBytes(UTF_8)), name.getBytes(UTF_8));
        }

        @Override
        public Optional<byte[]> value(byte[] key) throws IOException {
            return find(VALUES, hash(key));
        }

        private Optional<byte[]> find(byte[] directory, byte[] name) throws IOException {
            return using(connection -> {
                try (PreparedStatement query = prepare(
                                connection,
                                "SELECT meta FROM filer_names WHERE dir = ? AND name = ?",
                                directory,
                                name);
                        ResultSet rows = query.executeQuery()) {
                    return rows.next() ? Optional.of(rows.getBytes(1)) : Optional.empty();
                }
            });
        }

        @Override
        public List<Row> list(String directory, String from, boolean inclusive, int limit) throws IOException {
            String text = "SELECT name, meta FROM filer_names WHERE dir = ? AND name " + (inclusive ? ">=" : ">")
                    + " ? ORDER BY name";
            return using(connection -> {
                try (PreparedStatement query =
                        prepare(connection, text, hash(directory.getBytes(UTF_8)), from.getBytes(UTF_8))) {
                    query.setMaxRows(limit);
                    List<Row> found = new ArrayList<>();
                    try (ResultSet rows = query.executeQuery()) {
                        while (rows.next()) found.add(new Row(new String(rows.getBytes(1), UTF_8), rows.getBytes(2)));
                    }
                    return found;
                }
            });
        }

        /**
         * Returns the number of changes that fit in one transaction. A database without transactions returns 1, and the
         * filer then journals larger batches.
         */
        @Override
        public int maxAtomicChanges() {
            return 10_000;
        }

        /**
         * Applies the changes. No row appears twice, so order does not matter. Replaced rows are deleted first because
         * not every database supports upserts.
         */
        @Override
        public void write(List<RowChange> changes) throws IOException {
            using(connection -> {
                connection.setAutoCommit(false);
                try (PreparedStatement delete =
                                prepare(connection, "DELETE FROM filer_names WHERE dir = ? AND name = ?");
                        PreparedStatement clear = prepare(connection, "DELETE FROM filer_names WHERE dir = ?");
                        PreparedStatement insert =
                                prepare(connection, "INSERT INTO filer_names (dir, name, meta) VALUES (?, ?, ?)")) {
                    for (RowChange change : changes) {
                        switch (change) {
                            // This database has no native TTL, so the filer removes expired rows.
                            case RowChange.Put(String directory, String name, byte[] value, int seconds) -> {
                                add(delete, hash(directory.getBytes(UTF_8)), name.getBytes(UTF_8));
                                add(insert, hash(directory.getBytes(UTF_8)), name.getBytes(UTF_8), value);
                            }
                            case RowChange.Delete(String directory, String name) ->
                                add(delete, hash(directory.getBytes(UTF_8)), name.getBytes(UTF_8));
                            case RowChange.Clear(String directory) -> add(clear, hash(directory.getBytes(UTF_8)));
                            case RowChange.PutValue(byte[] key, byte[] value) -> {
                                add(delete, VALUES, hash(key));
                                if (value.length > 0) add(insert, VALUES, hash(key), value);
                            }
                        }
                    }
                    for (PreparedStatement each : List.of(delete, clear, insert)) each.executeBatch();
                    connection.commit();
                } catch (SQLException failed) {
                    connection.rollback();
                    throw failed;
                }
                connection.setAutoCommit(true);
                return true;
            });
        }

        /** Does nothing, because commits are already durable. */
        @Override
        public void sync() {}

        @Override
        public void close() {
            for (Connection each = idle.poll(); each != null; each = idle.poll()) drop(each);
        }

        /** Describes the database in user-facing messages. */
        @Override
        public String toString() {
            return "database " + url;
        }

        private interface Call<T> {
            T run(Connection connection) throws SQLException;
        }

        /**
         * Runs a call on a pooled connection. An idle connection may be broken, so a failed call is retried on a new
         * connection.
         */
        private <T> T using(Call<T> call) throws IOException {
            permits.acquireUninterruptibly();
            try {
                Connection used = idle.poll();
                if (used != null) {
                    try {
                        return run(call, used);
                    } catch (SQLException broken) {
                        close();
                    }
                }
                return run(call, connect());
            } catch (SQLException failed) {
                throw new IOException("filer metadata store (" + this + ") failed: " + failed.getMessage(), failed);
            } finally {
                permits.release();
            }
        }

        private <T> T run(Call<T> call, Connection connection) throws SQLException {
            try {
                T result = call.run(connection);
                idle.push(connection);
                return result;
            } catch (SQLException | RuntimeException failed) {
                drop(connection);
                throw failed;
            }
        }

        /** Connects using a driver from a jar in this plugin's directory. */
        private Connection connect() throws SQLException {
            for (Driver driver : ServiceLoader.load(Driver.class, JdbcStore.class.getClassLoader())) {
                Connection connection = driver.connect(url, login);
                if (connection != null) return connection;
            }
            throw new SQLException("no matching JDBC driver in the plugin directory");
        }

        private static void drop(Connection connection) {
            try {
                connection.close();
            } catch (SQLException alreadyBroken) {
                // The connection is being discarded anyway.
            }
        }

        private static PreparedStatement prepare(Connection connection, String text, byte[]... values)
                throws SQLException {
            PreparedStatement statement = connection.prepareStatement(text);
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            for (int i = 0; i < values.length; i++) statement.setBytes(i + 1, values[i]);
            return statement;
        }

        private static void add(PreparedStatement batch, byte[]... values) throws SQLException {
            for (int i = 0; i < values.length; i++) batch.setBytes(i + 1, values[i]);
            batch.addBatch();
        }

        private static byte[] hash(byte[] text) {
            try {
                return MessageDigest.getInstance("SHA-256").digest(text);
            } catch (NoSuchAlgorithmException missing) {
                throw new IllegalStateException("SHA-256 is not available", missing);
            }
        }
    }
}
