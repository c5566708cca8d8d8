package dev.kelpfs.filerstore.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerstore.StoreSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLParameters;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.ClusterCommandArguments;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisClusterOperationException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.providers.ClusterConnectionProvider;
import redis.clients.jedis.providers.ConnectionProvider;
import redis.clients.jedis.providers.PooledConnectionProvider;
import redis.clients.jedis.providers.SentineledConnectionProvider;

/** Connections to a Redis deployment: standalone, sentinel or cluster. Thread-safe. */
final class RedisConnections implements AutoCloseable {
    private static final int DEFAULT_POOL = 64;
    private static final int DEFAULT_DIAL_MILLIS = 2000;
    private static final int DEFAULT_READ_MILLIS = 5000;
    private static final int MAX_TIMEOUT_MILLIS = 60_000;
    private static final int MAX_CONNECTIONS = 10_000;
    private static final int MAX_DATABASE = 1 << 20;
    /** How long to retry idempotent calls. After a server restart, every pooled connection fails once. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(2);

    private static final int IMMEDIATE_ATTEMPTS = 3;
    /** Maximum attempts per Redis Cluster command. Retries are needed because a key can migrate to another node. */
    private static final int MAX_CLUSTER_ATTEMPTS = 5;

    private static final long RETRY_BACKOFF_MILLIS = 50;

    private final String description;
    private final ConnectionProvider provider;
    private final UnifiedJedis commands;
    private final boolean isCluster;

    private RedisConnections(String description, ConnectionProvider provider, boolean isCluster) {
        this.description = description;
        this.provider = provider;
        this.commands = provider instanceof ClusterConnectionProvider cluster
                ? new JedisCluster(cluster, MAX_CLUSTER_ATTEMPTS, RETRY_TIMEOUT)
                : new UnifiedJedis(provider);
        this.isCluster = isCluster;
    }

    static RedisConnections open(StoreSettings settings) throws ConfigurationException, IOException {
        DefaultJedisClientConfig client = client(settings, settings.text("username", ""), settings.text("password", ""))
                .build();
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        int connections = settings.integer("pool_size", DEFAULT_POOL, 0, MAX_CONNECTIONS);
        // One extra connection is reserved for the filer's writes.
        pool.setMaxTotal((connections == 0 ? DEFAULT_POOL : connections) + 1);
        pool.setMaxIdle(pool.getMaxTotal());
        pool.setMaxWait(Duration.ofMillis(DEFAULT_READ_MILLIS));
        pool.setJmxEnabled(false);
        boolean isStandalone =
                settings.type().equals("redis") || settings.type().equals("redis2");
        Set<HostAndPort> servers = addresses(settings, isStandalone ? "address" : "addresses");
        String description = "Redis at "
                + String.join(", ", servers.stream().map(HostAndPort::toString).toList());
        try {
            return switch (settings.type()) {
                case "redis_cluster2" ->
                    new RedisConnections(description, new ClusterConnectionProvider(servers, client, pool), true);
                case "redis2_sentinel" -> {
                    String master = settings.text("masterName", "");
                    if (master.isEmpty()) throw new ConfigurationException(settings.key("masterName") + " is required");
                    DefaultJedisClientConfig sentinels = client(
                                    settings,
                                    settings.text("sentinel_username", ""),
                                    settings.text("sentinel_password", ""))
                            .database(0)
                            .build();
                    yield new RedisConnections(
                            "Redis master \"" + master + "\" via sentinels at "
                                    + description.substring("Redis at ".length()),
                            new SentineledConnectionProvider(master, client, pool, servers, sentinels),
                            false);
                }
                default ->
                    new RedisConnections(
                            description,
                            new PooledConnectionProvider(servers.iterator().next(), client, pool),
                            false);
            };
        } catch (JedisException e) {
            throw new IOException("cannot connect to " + description + ": " + reason(e), e);
        }
    }

    private static DefaultJedisClientConfig.Builder client(StoreSettings settings, String user, String password)
            throws ConfigurationException {
        int dial = settings.integer("dial_timeout_millisecond", 0, 0, MAX_TIMEOUT_MILLIS);
        int read = settings.integer("read_timeout_millisecond", 0, 0, MAX_TIMEOUT_MILLIS);
        DefaultJedisClientConfig.Builder client = DefaultJedisClientConfig.builder()
                .clientName("kelp-filer")
                .database(settings.integer("database", 0, 0, MAX_DATABASE))
                .connectionTimeoutMillis(dial == 0 ? DEFAULT_DIAL_MILLIS : dial)
                .socketTimeoutMillis(read == 0 ? DEFAULT_READ_MILLIS : read);
        if (!user.isEmpty()) client.user(user);
        if (!password.isEmpty()) client.password(password);
        if (settings.flag("enable_tls", false)) {
            client.ssl(true)
                    .sslSocketFactory(settings.tls("ca_cert_path", "client_cert_path", "client_key_path")
                            .getSocketFactory());
            // Jedis does not verify the hostname by default.
            SSLParameters parameters = new SSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            client.sslParameters(parameters);
        }
        return client;
    }

    private static Set<HostAndPort> addresses(StoreSettings settings, String key) throws ConfigurationException {
        List<String> texts = settings.texts(key);
        Set<HostAndPort> addresses = new LinkedHashSet<>();
        try {
            for (String text : texts.isEmpty() ? List.of("localhost:6379") : texts)
                addresses.add(HostAndPort.from(text));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(
                    settings.key(key) + " must be an address such as localhost:6379, got " + texts, e);
        }
        return addresses;
    }

    boolean isCluster() {
        return isCluster;
    }

    UnifiedJedis commands() {
        return commands;
    }

    /** Returns a connection for exclusive use until it is closed. Not available for clusters. */
    Connection connection() {
        return provider.getConnection();
    }

    /** Runs an idempotent call, retrying if a connection fails or the keys have moved to another server. */
    <T> T withRetries(Supplier<T> call) throws IOException {
        Ticker ticker = Ticker.system();
        long start = ticker.nanos();
        for (int attempt = 1; ; attempt++) {
            try {
                return call.get();
            } catch (JedisConnectionException | JedisRedirectionException | JedisClusterOperationException e) {
                if (ticker.since(start).compareTo(RETRY_TIMEOUT) >= 0) throw failure(e);
                resetConnections();
                if (attempt >= IMMEDIATE_ATTEMPTS) pause(e);
            } catch (JedisException e) {
                // A command with two keys must wait until their slot has finished migrating.
                boolean isMigrating = String.valueOf(e.getMessage()).startsWith("TRYAGAIN");
                if (!isMigrating || ticker.since(start).compareTo(RETRY_TIMEOUT) >= 0) throw failure(e);
                pause(e);
            }
        }
    }

    private void pause(JedisException broken) throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY_BACKOFF_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(broken);
        }
    }

    private void resetConnections() {
        if (provider instanceof PooledConnectionProvider pooled)
            pooled.getPool().clear();
        if (provider instanceof ClusterConnectionProvider cluster) {
            cluster.getNodes().values().forEach(pool -> pool.clear());
            cluster.renewSlotCache();
        }
    }

    /**
     * Checks the eviction policy.
     *
     * @throws IOException if the server evicts arbitrary keys when full, which would lose files
     */
    void requireNoEviction() throws IOException {
        // Skip the check for Redis Cluster, where INFO describes only one node.
        if (isCluster) return;
        String memory;
        try {
            memory = new String((byte[]) commands.sendCommand(Command.INFO, "memory"), US_ASCII);
        } catch (JedisException e) {
            // Skip the check: either the server is unreachable, which the next call will report, or this user may not
            // run INFO.
            return;
        }
        if (!memory.contains("maxmemory_policy:allkeys") || memory.contains("maxmemory:0\r")) return;
        throw new IOException(description
                + " evicts arbitrary keys when full, which would lose files. To disable eviction, run CONFIG SET"
                + " maxmemory-policy noeviction in redis-cli");
    }

    /** Checks the persistence settings. In a cluster, one node stands for all. */
    Optional<String> durabilityProblem() {
        Map<String, String> settings;
        try (Connection connection = provider.getConnection(new ClusterCommandArguments(Command.CONFIG))) {
            settings = BuilderFactory.STRING_MAP.build(connection.executeCommand(
                    new CommandArguments(Command.CONFIG).add("GET").add("append*")));
        } catch (JedisException e) {
            // Managed services often deny CONFIG.
            return Optional.empty();
        }
        String appendOnly = settings.getOrDefault("appendonly", "yes");
        String appendFsync = settings.getOrDefault("appendfsync", "always");
        if (appendOnly.equals("yes") && appendFsync.equals("always")) return Optional.empty();
        return Optional.of(
                "appendonly is " + appendOnly + " and appendfsync is " + appendFsync + ", expected yes and always");
    }

    IOException failure(JedisException failed) {
        String advice = isFull(failed)
                ? " Redis is full: raise its maxmemory or delete files (change log events keep using space"
                        + " for one day)"
                : "";
        return new IOException("filer metadata store (" + description + ") failed: " + reason(failed) + advice, failed);
    }

    static boolean isFull(JedisException failed) {
        return reason(failed).startsWith("OOM");
    }

    private static String reason(Throwable failed) {
        Throwable cause = failed;
        while (cause.getCause() != null && cause.getCause() != cause) cause = cause.getCause();
        return String.valueOf(cause.getMessage());
    }

    @Override
    public String toString() {
        return description;
    }

    @Override
    public void close() {
        commands.close();
    }
}
