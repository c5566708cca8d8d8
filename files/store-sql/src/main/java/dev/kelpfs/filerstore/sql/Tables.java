package dev.kelpfs.filerstore.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The tables of one database: {@code filemeta}, plus one per bucket, named after it. Directories in a bucket's table
 * are relative to the bucket. Thread-safe.
 */
final class Tables {
    static final String MAIN = "filemeta";
    private static final Pattern BUCKET = Pattern.compile("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");
    private static final Set<String> ORDERED_BY_BYTES = Set.of("c", "posix", "c.utf-8", "c.utf8", "ucs_basic");

    /**
     * The properties of one table.
     *
     * @param isOrdered whether its collation sorts names in byte order
     * @param isPadded whether trailing spaces in names are ignored
     */
    record Table(String name, boolean isOrdered, boolean isPadded) {
        /** Returns whether the table's collation keeps this name unique and correctly ordered. */
        boolean canHold(String text) {
            return !isPadded || (!text.endsWith(" ") && text.chars().noneMatch(letter -> letter < ' '));
        }
    }

    Dialect dialect() {
        return dialect;
    }

    /** A directory resolved to the table that holds it. */
    record Place(String table, String directory) {}

    private final Dialect dialect;
    private final String buckets;
    private final String statement;
    private final Map<String, Table> known = new ConcurrentHashMap<>();

    /**
     * Creates the table registry.
     *
     * @param buckets the directory whose subdirectories get dedicated tables; empty for none
     * @param statement the statement that creates tables, with {@code %s} or {@code %[1]s} for the name; empty for the
     *     default
     */
    Tables(Dialect dialect, String buckets, String statement) {
        this.statement = statement;
        this.dialect = dialect;
        this.buckets = buckets;
    }

    Place place(String directory) {
        if (buckets.isEmpty() || !directory.startsWith(buckets + "/")) return new Place(MAIN, directory);
        String below = directory.substring(buckets.length() + 1);
        int slash = below.indexOf('/');
        String bucket = slash < 0 ? below : below.substring(0, slash);
        return hasTable(bucket)
                ? new Place(bucket, slash < 0 ? "/" : below.substring(slash))
                : new Place(MAIN, directory);
    }

    /** Returns whether the entry is a bucket with its own table. */
    boolean isBucket(String directory, String name) {
        return !buckets.isEmpty() && directory.equals(buckets) && hasTable(name);
    }

    private static boolean hasTable(String bucket) {
        return BUCKET.matcher(bucket).matches() && !bucket.equals(MAIN);
    }

    /** Returns the table if it exists. */
    Optional<Table> find(Connection connection, String name) throws SQLException {
        Table table = known.get(name);
        if (table != null) return Optional.of(table);
        Optional<Table> found = describe(connection, name);
        found.ifPresent(existing -> known.put(name, existing));
        return found;
    }

    Table findOrCreate(Connection connection, String name) throws SQLException {
        Optional<Table> found = find(connection, name);
        if (found.isPresent()) return found.get();
        // MariaDB has utf8mb4_nopad_bin, and MySQL 8.0.17 or later has utf8mb4_0900_bin. Without either, names cannot
        // end in spaces.
        String collation = dialect != Dialect.MYSQL ? "" : text(connection, """
                SELECT collation_name FROM information_schema.collations
                WHERE collation_name IN ('utf8mb4_nopad_bin', 'utf8mb4_0900_bin') ORDER BY 1 DESC""").orElse("utf8mb4_bin");
        String createSql = statement.isBlank()
                ? dialect.create(name, collation)
                : statement.replace("%[1]s", name).replace("%s", name);
        try (PreparedStatement create = connection.prepareStatement(createSql)) {
            create.execute();
        } catch (SQLException e) {
            // In PostgreSQL, IF NOT EXISTS does not cover a table that another filer is creating at the same time.
            if (find(connection, name).isEmpty()) throw e;
        }
        return find(connection, name)
                .orElseThrow(() -> new SQLException("table " + name + " is missing after creation"));
    }

    /** Drops the table of a deleted bucket if it is empty. */
    void dropIfEmpty(Connection connection, String name) throws SQLException {
        if (find(connection, name).isEmpty()) return;
        if (text(connection, "SELECT name FROM " + dialect.quoted(name) + " LIMIT 1")
                .isPresent()) return;
        known.remove(name);
        try (PreparedStatement drop = connection.prepareStatement("DROP TABLE " + dialect.quoted(name))) {
            drop.execute();
        }
    }

    private Optional<Table> describe(Connection connection, String name) throws SQLException {
        return switch (dialect) {
            case SQLITE ->
                text(connection, "SELECT name FROM sqlite_master WHERE type = 'table' AND name = ?", name)
                        .map(found -> new Table(name, true, false));
            case POSTGRES ->
                text(connection, """
                    SELECT coalesce(c.collation_name, d.datcollate) FROM information_schema.columns c, pg_database d
                    WHERE c.table_schema = current_schema() AND c.table_name = ? AND c.column_name = 'name'
                    AND d.datname = current_database()""", name)
                        .map(collation ->
                                new Table(name, ORDERED_BY_BYTES.contains(collation.toLowerCase(Locale.ROOT)), false));
            case MYSQL -> {
                Optional<String> collation = text(connection, """
                        SELECT collation_name FROM information_schema.columns
                        WHERE table_schema = DATABASE() AND table_name = ? AND column_name = 'name'""", name);
                if (collation.isPresent() && !collation.get().endsWith("_bin")) {
                    throw new SQLException("table " + name + " has a collation that ignores case or accents ("
                            + collation.get() + "). Run: ALTER TABLE `" + name
                            + "` MODIFY name VARCHAR(766) COLLATE utf8mb4_bin NOT NULL;");
                }
                yield collation.map(text -> new Table(name, true, !text.contains("nopad") && !text.contains("0900")));
            }
        };
    }

    private static Optional<String> text(Connection connection, String query, String... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (int i = 0; i < parameters.length; i++) statement.setString(i + 1, parameters[i]);
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next() ? Optional.ofNullable(rows.getString(1)) : Optional.empty();
            }
        }
    }
}
