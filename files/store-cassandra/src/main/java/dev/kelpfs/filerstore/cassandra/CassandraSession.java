package dev.kelpfs.filerstore.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.InvalidKeyspaceException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import com.datastax.oss.driver.api.core.ssl.ProgrammaticSslEngineFactory;
import com.datastax.oss.driver.internal.core.loadbalancing.DcInferringLoadBalancingPolicy;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerstore.StoreSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The connections to one Cassandra cluster. Thread-safe. */
final class CassandraSession implements AutoCloseable {
    private static final int DEFAULT_PORT = 9042;
    private static final int MAX_PORT = 65535;
    private static final int DEFAULT_CONNECT_MILLIS = 5000;
    private static final int MAX_TIMEOUT_MILLIS = 60_000;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration INITIAL_RECONNECT_DELAY = Duration.ofMillis(200);
    private static final Duration MAX_RECONNECT_DELAY = Duration.ofSeconds(5);

    final CqlSession cql;
    private final String description;

    private CassandraSession(CqlSession cql, String description) {
        this.cql = cql;
        this.description = description;
    }

    static CassandraSession open(StoreSettings settings) throws ConfigurationException, IOException {
        List<String> hosts = settings.texts("hosts");
        String keyspace = settings.text("keyspace", "");
        if (hosts.isEmpty())
            throw new ConfigurationException(
                    settings.key("hosts") + " is required; set it to a list of hosts and ports");
        if (keyspace.isEmpty()) throw new ConfigurationException(settings.key("keyspace") + " is required");
        String description = "Cassandra at " + String.join(", ", hosts) + ", keyspace " + keyspace;
        CqlSessionBuilder builder = CqlSession.builder()
                .withConfigLoader(options(settings))
                .withClassLoader(CassandraSession.class.getClassLoader())
                .withKeyspace(CqlIdentifier.fromInternal(keyspace));
        for (String host : hosts) builder.addContactPoint(address(host, settings));
        String user = settings.text("username", "");
        if (!user.isEmpty()) builder.withAuthCredentials(user, settings.text("password", ""));
        String dataCenter = settings.text("localDC", "");
        if (!dataCenter.isEmpty()) builder.withLocalDatacenter(dataCenter);
        if (isEncrypted(settings)) {
            builder.withSslEngineFactory(new ProgrammaticSslEngineFactory(
                    settings.tls("ssl_ca_path", "ssl_cert_path", "ssl_key_path"),
                    null,
                    settings.flag("ssl_enable_host_verification", true)));
        }
        try {
            return new CassandraSession(builder.build(), description);
        } catch (InvalidKeyspaceException e) {
            throw new IOException(
                    description + ": the keyspace does not exist. Create it first, for example with CREATE KEYSPACE "
                            + keyspace + " WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 3};",
                    e);
        } catch (DriverException | IllegalStateException e) {
            throw new IOException("cannot connect to " + description + ": " + reason(e), e);
        }
    }

    private static boolean isEncrypted(StoreSettings settings) {
        return !(settings.text("ssl_ca_path", "") + settings.text("ssl_cert_path", "")).isEmpty();
    }

    private static DriverConfigLoader options(StoreSettings settings) throws ConfigurationException {
        int connect = settings.integer("connection_timeout_millisecond", DEFAULT_CONNECT_MILLIS, 1, MAX_TIMEOUT_MILLIS);
        ProgrammaticDriverConfigLoaderBuilder options = DriverConfigLoader.programmaticBuilder()
                .withString(DefaultDriverOption.REQUEST_CONSISTENCY, ConsistencyLevel.LOCAL_QUORUM.name())
                .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, true)
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, REQUEST_TIMEOUT)
                .withClass(DefaultDriverOption.RETRY_POLICY_CLASS, SlowWriteRetries.class)
                .withDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, Duration.ofMillis(connect))
                // All requests have completed by shutdown, so skip the driver's two default quiet periods of 2 s each.
                .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, INITIAL_RECONNECT_DELAY)
                .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, MAX_RECONNECT_DELAY);
        // If localDC is not set, infer the local data center from the contact points.
        if (settings.text("localDC", "").isEmpty()) {
            options.withClass(DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS, DcInferringLoadBalancingPolicy.class);
        }
        return options.build();
    }

    private static InetSocketAddress address(String host, StoreSettings settings) throws ConfigurationException {
        int colon = host.lastIndexOf(':');
        boolean hasPort = colon > 0 && (host.indexOf(':') == colon || host.charAt(colon - 1) == ']');
        try {
            int port = hasPort ? Integer.parseInt(host.substring(colon + 1)) : DEFAULT_PORT;
            if (port > 0 && port <= MAX_PORT)
                return new InetSocketAddress(hasPort ? host.substring(0, colon) : host, port);
        } catch (NumberFormatException e) {
            throw new ConfigurationException(
                    settings.key("hosts") + " must contain addresses such as db1:9042, got " + host, e);
        }
        throw new ConfigurationException(
                "ports in " + settings.key("hosts") + " must be between 1 and " + MAX_PORT + ", got " + host);
    }

    IOException failure(Throwable failed) {
        return new IOException("filer metadata store (" + description + ") failed: " + reason(failed), failed);
    }

    /** Returns the first node's error, because the driver's own message lists every node. */
    private static String reason(Throwable failed) {
        if (failed instanceof AllNodesFailedException all && !all.getAllErrors().isEmpty()) {
            List<Throwable> errors =
                    new ArrayList<>(all.getAllErrors().values().iterator().next());
            return reason(errors.getLast());
        }
        return String.valueOf(failed.getMessage());
    }

    @Override
    public String toString() {
        return description;
    }

    @Override
    public void close() {
        cql.close();
    }
}
