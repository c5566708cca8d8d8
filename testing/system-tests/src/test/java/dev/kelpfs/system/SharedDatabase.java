package dev.kelpfs.system;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.database.CassandraServer;
import dev.kelpfs.testkit.database.DatabaseServer;
import dev.kelpfs.testkit.database.EtcdServer;
import dev.kelpfs.testkit.database.RedisServer;
import dev.kelpfs.testkit.database.SqlServer;
import dev.kelpfs.testkit.net.Flow;
import dev.kelpfs.testkit.net.TcpProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;

/** The database of a {@link GatewayCluster}. Each node reaches it through a separate proxy, so that it can be cut off. */
final class SharedDatabase implements AutoCloseable {
    enum Kind {
        POSTGRES,
        MARIADB,
        REDIS,
        ETCD,
        CASSANDRA
    }

    private static final String LOCAL = "127.0.0.1";

    private final DatabaseServer server;
    private final String section;
    private final IntFunction<Map<String, String>> settings;
    private final Map<Integer, TcpProxy> proxies = new HashMap<>();

    /**
     * Wraps a running server.
     *
     * @param settings returns the keys of the {@code filer.toml} section, given the port
     */
    private SharedDatabase(DatabaseServer server, String section, IntFunction<Map<String, String>> settings) {
        this.server = server;
        this.section = section;
        this.settings = settings;
    }

    /** Starts an empty database, or aborts the test if it is not installed. */
    static SharedDatabase start(Kind kind, Path directory) throws Exception {
        return switch (kind) {
            case POSTGRES -> of(SqlServer.postgres(directory));
            case MARIADB -> of(SqlServer.mariadb(directory));
            case REDIS ->
                new SharedDatabase(
                        RedisServer.start(directory), "redis2", port -> Map.of("address", LOCAL + ":" + port));
            case ETCD ->
                new SharedDatabase(EtcdServer.start(directory), "etcd", port -> Map.of("servers", LOCAL + ":" + port));
            case CASSANDRA -> of(CassandraServer.start(directory));
        };
    }

    private static SharedDatabase of(SqlServer server) throws SQLException {
        StoreSettings empty = server.emptyDatabase();
        return new SharedDatabase(
                server,
                empty.type(),
                port -> Map.of(
                        "hostname",
                        LOCAL,
                        "port",
                        "" + port,
                        "username",
                        empty.text("username", ""),
                        "database",
                        empty.text("database", "")));
    }

    private static SharedDatabase of(CassandraServer server) {
        try (CqlSession session = CqlSession.builder()
                .addContactPoint(socket(server))
                .withLocalDatacenter("datacenter1")
                .build()) {
            session.execute(SimpleStatement.newInstance(
                            "CREATE KEYSPACE kelp WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}")
                    .setTimeout(Await.MAX_TIMEOUT));
        }
        return new SharedDatabase(
                server, "cassandra2", port -> Map.of("hosts", LOCAL + ":" + port, "keyspace", "kelp"));
    }

    private static InetSocketAddress socket(DatabaseServer server) {
        return new InetSocketAddress(
                LOCAL, ServerAddress.parse(server.address()).httpPort());
    }

    /** Configures a machine's filer to use this database. */
    void connect(Machine machine) throws IOException {
        TcpProxy proxy = TcpProxy.start(machine.toString(), section, new InetSocketAddress(LOCAL, 0), socket(server));
        proxies.put(machine.number(), proxy);
        Map<String, String> keys = new HashMap<>(settings.apply(proxy.address().getPort()));
        keys.put("enabled", "true");
        keys.forEach((key, value) ->
                machine.export(Map.of(("weed_" + section + "_" + key).toUpperCase(Locale.ROOT), value)));
    }

    void setFlow(Machine machine, Flow outbound, Flow inbound) {
        TcpProxy proxy = proxies.get(machine.number());
        proxy.toReceiver(outbound);
        proxy.toSender(inbound);
    }

    void reconnect(Machine machine) {
        setFlow(machine, Flow.PASS, Flow.PASS);
        proxies.get(machine.number()).cut();
    }

    @Override
    public void close() {
        proxies.values().forEach(TcpProxy::close);
        server.close();
    }
}
