package dev.kelpfs.filer;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The sections of {@code filer.toml} that configure the metadata store. Source: docs/protocol/configuration.md, Keys.
 */
final class StoreSections {
    /** SeaweedFS's embedded stores. Kelp has its own embedded store, which needs no configuration. */
    private static final Set<String> EMBEDDED = Set.of("leveldb", "leveldb2", "leveldb3", "rocksdb");

    private static final String DIRECTORY = "dir";
    private static final Set<String> REDIS_KEYS = Set.of(
            "username",
            "password",
            "database",
            "keyPrefix",
            "enable_tls",
            "ca_cert_path",
            "client_cert_path",
            "client_key_path",
            "pool_size",
            "dial_timeout_millisecond",
            "read_timeout_millisecond",
            "superLargeDirectories");
    private static final Set<String> CASSANDRA_KEYS = Set.of(
            "keyspace",
            "hosts",
            "username",
            "password",
            "ssl_ca_path",
            "ssl_cert_path",
            "ssl_key_path",
            "ssl_enable_host_verification",
            "superLargeDirectories",
            "localDC",
            "connection_timeout_millisecond");
    private static final Set<String> SQL_KEYS = Set.of(
            "hostname",
            "port",
            "username",
            "password",
            "database",
            "connection_max_idle",
            "connection_max_open",
            "connection_max_lifetime_seconds",
            "upsertQuery",
            "createTable");
    private static final Set<String> POSTGRES_KEYS =
            with(SQL_KEYS, "schema", "sslmode", "sslcert", "sslkey", "sslrootcert", "pgbouncer_compatible");
    private static final Set<String> MYSQL_KEYS =
            with(SQL_KEYS, "dsn", "enable_tls", "ca_crt", "client_crt", "tls_insecure_skip_verify");
    /** The supported stores and the keys that each one reads. */
    private static final Map<String, Set<String>> SUPPORTED = Map.ofEntries(
            Map.entry("redis", with(REDIS_KEYS, "address")),
            Map.entry("redis2", with(REDIS_KEYS, "address")),
            Map.entry(
                    "redis2_sentinel",
                    with(REDIS_KEYS, "addresses", "masterName", "sentinel_username", "sentinel_password")),
            Map.entry("redis_cluster2", with(REDIS_KEYS, "addresses")),
            Map.entry("cassandra", CASSANDRA_KEYS),
            Map.entry("cassandra2", CASSANDRA_KEYS),
            Map.entry("postgres", POSTGRES_KEYS),
            Map.entry("postgres2", POSTGRES_KEYS),
            Map.entry("mysql", MYSQL_KEYS),
            Map.entry("mysql2", MYSQL_KEYS),
            Map.entry("sqlite", Set.of("dbFile")),
            Map.entry(
                    "etcd",
                    Set.of(
                            "servers",
                            "username",
                            "password",
                            "key_prefix",
                            "timeout",
                            "tls_ca_file",
                            "tls_client_crt_file",
                            "tls_client_key_file")));
    /** The unsupported stores, each mapped to its closest supported alternative. */
    private static final Map<String, String> CLOSEST_SUPPORTED = new TreeMap<>(Map.ofEntries(
            Map.entry("hbase", "[cassandra2]"),
            Map.entry("tikv", "[cassandra2]"),
            Map.entry("foundationdb", "[cassandra2]"),
            Map.entry("ydb", "[postgres2]"),
            Map.entry("mongodb", "[postgres2]"),
            Map.entry("arangodb", "[postgres2]"),
            Map.entry("elastic7", "[postgres2]"),
            Map.entry("elastic8", "[postgres2]"),
            Map.entry("tarantool", "[redis2]"),
            Map.entry("redis3", "[redis2]"),
            Map.entry("redis_lua", "[redis2]"),
            Map.entry("redis3_sentinel", "[redis2_sentinel]"),
            Map.entry("redis_lua_sentinel", "[redis2_sentinel]"),
            Map.entry("redis_cluster", "[redis_cluster2]"),
            Map.entry("redis_cluster3", "[redis_cluster2]"),
            Map.entry("redis_lua_cluster", "[redis_cluster2]")));

    static final List<KnownKey> KEYS = Stream.of(
                    SUPPORTED.entrySet().stream()
                            .map(store -> KnownKey.read(
                                    store.getKey(), store.getValue().toArray(new String[0]))),
                    all().map(store -> KnownKey.read(store, "enabled")),
                    EMBEDDED.stream().map(store -> KnownKey.read(store, DIRECTORY)),
                    // A store's remaining keys depend on its driver version.
                    all().map(store -> KnownKey.ignored(Set.of("filer"), store, "*", "*.*")),
                    SUPPORTED.entrySet().stream()
                            .map(store -> KnownKey.read(
                                    store.getKey() + ".*",
                                    with(store.getValue(), "enabled", "location")
                                            .toArray(new String[0]))),
                    Stream.of(KnownKey.read(DatabaseConfig.PLUGIN + "*", "*")))
            .flatMap(lists -> lists)
            .flatMap(List::stream)
            .toList();

    private StoreSections() {}

    private static Set<String> with(Set<String> keys, String... more) {
        return Set.copyOf(Stream.concat(keys.stream(), Stream.of(more)).toList());
    }

    private static Stream<String> all() {
        return Stream.of(EMBEDDED, SUPPORTED.keySet(), CLOSEST_SUPPORTED.keySet())
                .flatMap(Set::stream)
                .sorted();
    }

    /**
     * Returns the configured database, or empty for the embedded store.
     *
     * @throws ConfigurationException if several stores are enabled or the enabled store is unsupported; falling back to
     *     another store would make all files appear lost
     */
    static Optional<String> selectedDatabase(Configuration configuration) throws ConfigurationException {
        List<String> enabled = new ArrayList<>();
        for (String store : all().toList()) {
            if (configuration.flag(store + ".enabled", false)) enabled.add(store);
        }
        enabled.addAll(plugins(configuration));
        if (enabled.size() > 1) {
            throw new ConfigurationException(
                    "filer.toml enables multiple stores (" + String.join(" and ", enabled) + "); enable only one");
        }
        if (enabled.isEmpty() || EMBEDDED.contains(enabled.getFirst())) {
            Map<EntryPath, String> others = forPaths(configuration);
            if (others.isEmpty()) return Optional.empty();
            throw new ConfigurationException("[" + others.values().iterator().next()
                    + "] is a path-specific store, which this release supports only if the default store is also a"
                    + " database. Enable one, such as [redis2]");
        }
        String store = enabled.getFirst();
        if (SUPPORTED.containsKey(store) || store.startsWith(DatabaseConfig.PLUGIN)) return Optional.of(store);
        throw new ConfigurationException(store + ".enabled is set by " + configuration.origin(store + ".enabled")
                + ", but this release does not support that metadata store. The closest supported store is "
                + CLOSEST_SUPPORTED.get(store));
    }

    /** Returns the key that sets the embedded store's directory, if the file configures one. */
    static Optional<String> directoryKey(Configuration configuration) throws ConfigurationException {
        for (String store : EMBEDDED) {
            String key = store + "." + DIRECTORY;
            if (configuration.flag(store + ".enabled", false)
                    && !configuration.text(key, "").isBlank()) return Optional.of(key);
        }
        return Optional.empty();
    }

    /** Returns the enabled third-party stores, such as {@code plugin.oracle}. */
    private static List<String> plugins(Configuration configuration) throws ConfigurationException {
        List<String> enabled = new ArrayList<>();
        for (String key : configuration.keysInFiles()) {
            boolean isEnabledKey =
                    key.startsWith(DatabaseConfig.PLUGIN) && key.endsWith(".enabled") && key.split("\\.").length == 3;
            if (isEnabledKey && configuration.flag(key, false)) enabled.add(key.substring(0, key.lastIndexOf('.')));
        }
        return enabled;
    }

    /**
     * Returns the sections of path-specific stores, such as {@code [redis2.archive]} with a {@code location}, keyed by
     * directory.
     *
     * @throws ConfigurationException if a section cannot be used as configured; ignoring it would make its files appear
     *     lost
     */
    static Map<EntryPath, String> forPaths(Configuration configuration) throws ConfigurationException {
        Map<EntryPath, String> sections = new TreeMap<>();
        Set<String> stores = Set.copyOf(all().toList());
        for (String key : configuration.keysInFiles()) {
            String[] parts = key.split("\\.");
            if (parts.length != 3 || !parts[2].equals("location") || !stores.contains(parts[0])) continue;
            String section = parts[0] + "." + parts[1];
            if (!configuration.flag(section + ".enabled", false)) continue;
            if (!SUPPORTED.containsKey(parts[0])) {
                throw new ConfigurationException("[" + section + "], set by " + configuration.origin(key)
                        + ", is not supported as a path-specific store; use one of "
                        + String.join(", ", new TreeSet<>(SUPPORTED.keySet())));
            }
            EntryPath location = location(key, configuration);
            for (EntryPath other : sections.keySet()) {
                if (!location.equals(other) && !location.isBelow(other) && !other.isBelow(location)) continue;
                throw new ConfigurationException(
                        "[" + section + "] and [" + sections.get(other) + "] in filer.toml both cover the paths below "
                                + (other.isBelow(location) ? other : location) + "; enable only one");
            }
            sections.put(location, section);
        }
        return sections;
    }

    private static EntryPath location(String key, Configuration configuration) throws ConfigurationException {
        String text = configuration.text(key, "");
        try {
            EntryPath location = EntryPath.parse(text);
            if (!location.isRoot()) return location;
        } catch (EntryPathException e) {
            throw new ConfigurationException(key + ", set by " + configuration.origin(key) + ": " + e.getMessage(), e);
        }
        throw new ConfigurationException(key + ", set by " + configuration.origin(key)
                + ", must be a directory other than the root, such as /archive/, got " + text);
    }
}
