package dev.kelpfs.filerstore.sql;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool.PoolInitializationException;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.FilerStoreProvider;
import dev.kelpfs.filerstore.StoreSettings;
import java.io.File;
import java.io.IOException;
import java.util.Set;

/**
 * Opens the databases for the {@code postgres}, {@code postgres2}, {@code mysql}, {@code mysql2} and {@code sqlite}
 * sections. SQLite and the variants ending in 2 use one table per bucket.
 */
public final class SqlStoreProvider implements FilerStoreProvider {
    private static final long CONNECT_TIMEOUT_MILLIS = 5000;
    private static final int MAX_LIFETIME_SECONDS = 1 << 20;
    private static final int MAX_CONNECTIONS = 10_000;

    @Override
    public Set<String> types() {
        return Set.of("postgres", "postgres2", "mysql", "mysql2", "sqlite");
    }

    @Override
    public FilerStore open(StoreSettings settings) throws ConfigurationException, IOException {
        Dialect dialect = settings.type().startsWith("postgres")
                ? Dialect.POSTGRES
                : settings.type().startsWith("mysql") ? Dialect.MYSQL : Dialect.SQLITE;
        SqlAddress address = SqlAddress.of(settings, dialect);
        HikariConfig config = new HikariConfig();
        config.setPoolName("filer-names");
        config.setJdbcUrl(address.url());
        address.options().forEach(config::addDataSourceProperty);
        config.setDriverClassName(dialect.driver());
        config.setConnectionTimeout(CONNECT_TIMEOUT_MILLIS);
        if (dialect != Dialect.SQLITE) {
            config.setUsername(address.user());
            config.setPassword(address.password());
            int maxOpen = settings.integer("connection_max_open", 50, 0, MAX_CONNECTIONS);
            config.setMaximumPoolSize(maxOpen == 0 ? 50 : maxOpen);
            config.setMinimumIdle(Math.min(
                    config.getMaximumPoolSize(), settings.integer("connection_max_idle", 2, 0, MAX_CONNECTIONS)));
            config.setMaxLifetime(1000L
                    * Math.max(30, settings.integer("connection_max_lifetime_seconds", 300, 0, MAX_LIFETIME_SECONDS)));
            // The lifetime limit also retires idle connections.
            config.setIdleTimeout(0);
        } else {
            config.setMaximumPoolSize(1);
            config.setConnectionInitSql("PRAGMA busy_timeout = 5000");
            createPrivate(new File(SqlAddress.sqliteFile(settings)));
        }
        try {
            HikariDataSource connections = new HikariDataSource(config);
            boolean hasBucketTables =
                    !settings.type().equals("postgres") && !settings.type().equals("mysql");
            String buckets =
                    hasBucketTables ? settings.configuration().text("filer.options.buckets_folder", "/buckets") : "";
            return SqlStore.open(
                    connections, address.description(), new Tables(dialect, buckets, settings.text("createTable", "")));
        } catch (PoolInitializationException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IOException("cannot connect to " + address.description() + ": " + cause.getMessage(), e);
        }
    }

    /**
     * Creates a new database file accessible only to this process's user, where the OS supports that, because the
     * metadata contains file encryption keys and gateway secrets. SQLite gives its auxiliary files the same
     * permissions.
     */
    private static void createPrivate(File file) throws IOException {
        File directory = file.getAbsoluteFile().getParentFile();
        // Let SQLite report directory problems, since its error is more informative.
        if (!directory.isDirectory() || !directory.canWrite() || !file.createNewFile()) return;
        if (file.setReadable(false, false)) file.setReadable(true, true);
        if (file.setWritable(false, false)) file.setWritable(true, true);
    }
}
