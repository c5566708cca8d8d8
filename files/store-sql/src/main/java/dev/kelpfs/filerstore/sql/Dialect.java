package dev.kelpfs.filerstore.sql;

import java.util.Optional;

/**
 * The SQL that differs between databases. The columns match SeaweedFS's. Source: docs/protocol/filer.md, Stored
 * entries.
 */
enum Dialect {
    POSTGRES(
            "org.postgresql.Driver",
            '"',
            "dirhash BIGINT, name VARCHAR(65535) COLLATE \"C\", directory VARCHAR(65535), meta bytea, PRIMARY KEY (dirhash, name)",
            "",
            "ON CONFLICT (dirhash, name) DO UPDATE SET directory = EXCLUDED.directory, meta = EXCLUDED.meta"),
    /**
     * MySQL and MariaDB. Names use a NO PAD collation, so that names differing only in trailing spaces are distinct.
     */
    MYSQL(
            "org.mariadb.jdbc.Driver",
            '`',
            "dirhash BIGINT NOT NULL, name VARCHAR(766) NOT NULL, directory TEXT NOT NULL, meta LONGBLOB, PRIMARY KEY (dirhash, name)",
            " DEFAULT CHARSET = utf8mb4 COLLATE = ",
            "ON DUPLICATE KEY UPDATE directory = VALUES(directory), meta = VALUES(meta)"),
    SQLITE(
            "org.sqlite.JDBC",
            '"',
            "dirhash BIGINT, name VARCHAR(1000), directory TEXT, meta BLOB, PRIMARY KEY (dirhash, name)",
            " WITHOUT ROWID",
            "ON CONFLICT (dirhash, name) DO UPDATE SET directory = excluded.directory, meta = excluded.meta");

    private final String driver;
    private final char quote;
    private final String columns;
    private final String tableOptions;
    private final String upsert;

    Dialect(String driver, char quote, String columns, String tableOptions, String upsert) {
        this.driver = driver;
        this.quote = quote;
        this.columns = columns;
        this.tableOptions = tableOptions;
        this.upsert = upsert;
    }

    String driver() {
        return driver;
    }

    /**
     * Quotes a table name.
     *
     * @param table the unquoted name; bucket names contain no quotes
     */
    String quoted(String table) {
        return quote + table + quote;
    }

    /**
     * Returns the statement that creates a table.
     *
     * @param collation the collation for names, for databases that need one
     */
    String create(String table, String collation) {
        return "CREATE TABLE IF NOT EXISTS " + quoted(table) + " (" + columns + ")" + tableOptions
                + (this == MYSQL ? collation : "");
    }

    /**
     * Returns a PostgreSQL batch lookup query. It takes three parallel arrays (hashes, names and directories) and
     * yields each row's value, or null, in input order. Each row is looked up by primary key, since a join could scan
     * the whole table.
     */
    String findAll(String table) {
        return "SELECT (SELECT meta FROM " + quoted(table) + " AS stored"
                + " WHERE stored.dirhash = wanted.dirhash AND stored.name = wanted.name AND stored.directory = wanted.directory)"
                + " FROM unnest(?, ?, ?) AS wanted (dirhash, name, directory)";
    }

    /**
     * Returns a query for the server settings that let commits return before they are on disk. Each row describes one.
     * Empty for SQLite, whose connections always sync.
     */
    Optional<String> findNonDurableSettings() {
        return switch (this) {
            case POSTGRES ->
                Optional.of("SELECT name || ' is off, expected on' FROM pg_settings"
                        + " WHERE name IN ('fsync', 'synchronous_commit') AND setting = 'off'");
            case MYSQL ->
                Optional.of("SELECT CONCAT('innodb_flush_log_at_trx_commit is ', @@innodb_flush_log_at_trx_commit,"
                        + " ', expected 1') FROM DUAL WHERE @@innodb_flush_log_at_trx_commit IN (0, 2)");
            case SQLITE -> Optional.empty();
        };
    }

    String put(String table) {
        return "INSERT INTO " + quoted(table) + " (dirhash, name, directory, meta) VALUES (?, ?, ?, ?) " + upsert;
    }
}
