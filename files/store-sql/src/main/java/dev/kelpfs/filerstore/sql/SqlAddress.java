package dev.kelpfs.filerstore.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerstore.StoreSettings;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The address of a database.
 *
 * @param url the JDBC URL
 * @param options driver options, kept out of the URL because not every driver decodes escapes there
 * @param description a human-readable description
 */
record SqlAddress(String url, String user, String password, Map<String, String> options, String description) {
    private static final int MAX_PORT = 65535;

    /** Returns the file of an SQLite database. */
    static String sqliteFile(StoreSettings settings) throws ConfigurationException {
        return settings.text("dbFile", "./filer.db");
    }

    static SqlAddress of(StoreSettings settings, Dialect dialect) throws ConfigurationException {
        if (dialect == Dialect.SQLITE) {
            String file = sqliteFile(settings);
            String url = "jdbc:sqlite:" + file + "?journal_mode=WAL&synchronous=FULL";
            return new SqlAddress(url, "", "", Map.of(), "SQLite file " + file);
        }
        boolean isPostgres = dialect == Dialect.POSTGRES;
        String dsn = isPostgres ? "" : settings.text("dsn", "");
        DataSourceName name = !dsn.isEmpty()
                ? DataSourceName.parse(dsn)
                : new DataSourceName(
                        settings.text("username", ""),
                        settings.text("password", ""),
                        settings.text("hostname", "localhost"),
                        settings.integer("port", isPostgres ? 5432 : 3306, 1, MAX_PORT),
                        settings.text("database", ""),
                        "");
        String host = name.host() + ":" + name.port();
        String database = name.database();
        Map<String, String> options = new LinkedHashMap<>();
        if (isPostgres) {
            options.put("currentSchema", settings.text("schema", ""));
            options.put("sslmode", settings.text("sslmode", ""));
            options.put("sslcert", settings.text("sslcert", ""));
            options.put("sslkey", settings.text("sslkey", ""));
            options.put("sslrootcert", settings.text("sslrootcert", ""));
            options.put("prepareThreshold", settings.flag("pgbouncer_compatible", false) ? "0" : "");
            options.put("reWriteBatchedInserts", "true");
            options.put("connectTimeout", "5");
            options.put("socketTimeout", "30");
        } else {
            settings.rejectUnsupported("client_crt", "client certificates cannot be used with this database");
            boolean isEncrypted = settings.flag("enable_tls", false)
                    || (!name.tls().isEmpty() && !name.tls().equals("false"));
            boolean trustsAll = settings.flag("tls_insecure_skip_verify", false)
                    || name.tls().equals("skip-verify");
            options.put("sslMode", !isEncrypted ? "" : trustsAll ? "trust" : "verify-full");
            options.put("serverSslCert", isEncrypted ? settings.text("ca_crt", "") : "");
            options.put("connectTimeout", "5000");
            options.put("socketTimeout", "30000");
        }
        options.values().removeIf(String::isEmpty);
        return new SqlAddress(
                isPostgres
                        ? "jdbc:postgresql://" + host + "/" + URLEncoder.encode(database, UTF_8)
                        : "jdbc:mariadb://" + host + "/" + database,
                name.user(),
                name.password(),
                options,
                (isPostgres ? "PostgreSQL" : "MySQL") + " at " + host + ", database " + database);
    }
}
