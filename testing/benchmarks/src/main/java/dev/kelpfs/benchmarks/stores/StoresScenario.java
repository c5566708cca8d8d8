package dev.kelpfs.benchmarks.stores;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.testkit.database.CassandraServer;
import dev.kelpfs.testkit.database.RedisServer;
import dev.kelpfs.testkit.database.SqlServer;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.opentest4j.TestAbortedException;

/** A filer's metadata layer on real databases, against their bare drivers. Databases that are not installed are skipped. */
public final class StoresScenario implements Scenario {
    private static final double MIN_RATIO = 0.8;
    private static final String KEYSPACE = "names";
    private static final Duration WARM_UP = Duration.ofSeconds(10);

    private final List<String> databases;
    private final int clients;
    private final Duration duration;

    public StoresScenario(Options options) {
        databases = options.only("redis", "postgres", "mariadb", "cassandra");
        clients = options.number("clients", 64, 1, 1_000);
        duration = Duration.ofSeconds(options.number("seconds", 3, 1, 600));
    }

    @Override
    public void prepare(Run run) throws Exception {
        for (String database : databases) {
            try {
                prepare(run, database, Files.createDirectory(run.workspace().resolve(database)));
            } catch (TestAbortedException e) {
                System.out.println("skipping " + database + ": " + e.getMessage());
            }
        }
    }

    private void prepare(Run run, String database, Path directory) throws Exception {
        Workspace workspace = run.workspace();
        // The databases may run as other users, who must be able to reach their directories.
        Files.setPosixFilePermissions(workspace.directory(), PosixFilePermissions.fromString("rwx--x--x"));
        switch (database) {
            case "redis" -> {
                RedisServer server = workspace.own(RedisServer.start(directory));
                addStep(
                        run,
                        database,
                        StoreSettings.of("redis2", Map.of("address", server.address())),
                        () -> new RawRedisClient(server.address()));
            }
            case "cassandra" -> {
                CassandraServer server = workspace.own(CassandraServer.start(directory));
                try (CqlSession session = session(server, "system")) {
                    session.execute("CREATE KEYSPACE " + KEYSPACE
                            + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
                    session.execute("CREATE TABLE " + KEYSPACE
                            + ".filemeta (dirhash bigint, directory varchar, name varchar, meta blob,"
                            + " PRIMARY KEY ((dirhash, directory), name)) WITH CLUSTERING ORDER BY (name ASC)");
                }
                RawDatabaseClient shared = new RawCassandraClient(workspace.own(session(server, KEYSPACE)));
                addStep(
                        run,
                        database,
                        StoreSettings.of("cassandra2", Map.of("hosts", server.address(), "keyspace", KEYSPACE)),
                        () -> shared);
            }
            default -> {
                SqlServer server = workspace.own(
                        database.equals("postgres") ? SqlServer.postgres(directory) : SqlServer.mariadb(directory));
                addStep(run, database, server.emptyDatabase(), () -> new RawSqlClient(server.connect()));
            }
        }
    }

    private static CqlSession session(CassandraServer server, String keyspace) {
        String[] address = server.address().split(":");
        return CqlSession.builder()
                .addContactPoint(new InetSocketAddress(address[0], Integer.parseInt(address[1])))
                .withLocalDatacenter("datacenter1")
                .withKeyspace(keyspace)
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "LOCAL_QUORUM")
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(30))
                        .build())
                .build();
    }

    private void addStep(Run run, String database, StoreSettings settings, Callable<RawDatabaseClient> driver)
            throws Exception {
        // Open the store once to create the table, which must exist before the driver can prepare its statements.
        new MeasuredStore(settings, List.of()).close();
        List<RawDatabaseClient> raw = new ArrayList<>();
        for (int i = 0; i < clients; i++) raw.add(driver.call());
        MeasuredStore store = run.workspace().own(new MeasuredStore(settings, raw));
        // Give the filer an extra warm-up, because it needs much more JIT compilation than a driver.
        store.filer(new StoreLoad(clients, WARM_UP, Ticker.system()));
        StoreLoad load = new StoreLoad(clients, duration, Ticker.system());
        run.eachRound(() -> {
            MeasuredStore.Rates filer = store.filer(load);
            MeasuredStore.Rates bare = store.raw(load);
            compare(run, database + ": creates with events", filer.inserts(), bare.inserts());
            run.record(database + ": creates without events, driver", Unit.PER_SECOND, store.rawEntries(load));
            compare(run, database + ": lookups", filer.finds(), bare.finds());
            compare(run, database + ": pages of 100 entries", filer.listings(), bare.listings());
        });
    }

    private static void compare(Run run, String name, double filer, double driver) {
        run.record(name, Unit.PER_SECOND, filer);
        run.record(name + ", driver", Unit.PER_SECOND, driver);
        run.record(name + ", ratio", Unit.RATIO, filer / driver).atLeast(MIN_RATIO);
    }
}
