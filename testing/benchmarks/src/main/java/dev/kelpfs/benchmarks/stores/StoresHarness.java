package dev.kelpfs.benchmarks.stores;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import dev.kelpfs.benchmarks.harness.MarkdownTable;
import dev.kelpfs.benchmarks.harness.Medians;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.database.CassandraServer;
import dev.kelpfs.testkit.database.RedisServer;
import dev.kelpfs.testkit.database.SqlServer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.opentest4j.TestAbortedException;

/**
 * {@code ./bench stores}: compares metadata stores on real databases with their raw drivers in the same run, and prints
 * a results table.
 */
public final class StoresHarness {
    private static final double MIN_RATIO = 0.8;
    private static final String KEYSPACE = "names";
    private static final Duration WARM_UP = Duration.ofSeconds(10);

    private final StoresOptions options;
    private final MarkdownTable table = new MarkdownTable("metadata store", "filer", "raw driver", "share", "minimum");

    private StoresHarness(StoresOptions options) {
        this.options = options;
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@link StoresOptions}
     */
    public static void main(String[] args) throws Exception {
        StoresOptions options;
        try {
            options = StoresOptions.parse(args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        StoresHarness harness = new StoresHarness(options);
        for (String database : options.databases()) {
            try (TestDirectory directory = TestDirectory.create("bench-" + database)) {
                harness.measure(database, directory);
            } catch (TestAbortedException e) {
                harness.table.row(database, "", "", "skipped", "");
            }
        }
        System.out.print(harness.table.render());
    }

    private interface Clients {
        RawDatabaseClient connect() throws Exception;
    }

    private void measure(String database, TestDirectory directory) throws Exception {
        switch (database) {
            case "redis" -> {
                try (RedisServer server = RedisServer.start(directory.path())) {
                    StoreSettings settings = StoreSettings.of("redis2", Map.of("address", server.address()));
                    measure(database, settings, () -> new RawRedisClient(server.address()));
                }
            }
            case "cassandra" -> {
                try (CassandraServer server = CassandraServer.start(directory.path())) {
                    cassandra(server);
                }
            }
            default -> {
                try (SqlServer server = database.equals("postgres")
                        ? SqlServer.postgres(directory.path())
                        : SqlServer.mariadb(directory.path())) {
                    measure(database, server.emptyDatabase(), () -> new RawSqlClient(server.connect()));
                }
            }
        }
    }

    private void cassandra(CassandraServer server) throws Exception {
        try (CqlSession session = session(server, "system")) {
            session.execute("CREATE KEYSPACE " + KEYSPACE
                    + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            session.execute("CREATE TABLE " + KEYSPACE
                    + ".filemeta (dirhash bigint, directory varchar, name varchar, meta blob,"
                    + " PRIMARY KEY ((dirhash, directory), name)) WITH CLUSTERING ORDER BY (name ASC)");
        }
        try (CqlSession session = session(server, KEYSPACE)) {
            RawDatabaseClient shared = new RawCassandraClient(session);
            measure(
                    "cassandra",
                    StoreSettings.of("cassandra2", Map.of("hosts", server.address(), "keyspace", KEYSPACE)),
                    () -> shared);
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

    /** Alternates between filer and driver, so that machine noise affects both. The first round is a warm-up. */
    private void measure(String database, StoreSettings settings, Clients clients) throws Exception {
        // Open the store once to create the table, which must exist before the driver can prepare its statements.
        new MeasuredStore(settings, List.of()).close();
        List<RawDatabaseClient> raw = new ArrayList<>();
        for (int i = 0; i < options.clients(); i++) raw.add(clients.connect());
        StoreLoad load = new StoreLoad(options.clients(), options.duration(), Ticker.system());
        List<MeasuredStore.Rates> filer = new ArrayList<>();
        List<MeasuredStore.Rates> driver = new ArrayList<>();
        List<Double> entries = new ArrayList<>();
        try (MeasuredStore store = new MeasuredStore(settings, raw)) {
            // Give the filer an extra warm-up, because it needs much more JIT compilation than a raw driver.
            store.filer(new StoreLoad(options.clients(), WARM_UP, Ticker.system()));
            for (int round = 0; round <= options.rounds(); round++) {
                MeasuredStore.Rates filerResult = store.filer(load);
                MeasuredStore.Rates driverResult = store.raw(load);
                double withoutEvents = store.rawEntries(load);
                System.out.printf(
                        Locale.ROOT,
                        "%s round %d: filer %s, driver %s, without events %.0f%n",
                        database,
                        round,
                        filerResult,
                        driverResult,
                        withoutEvents);
                if (round == 0) continue;
                entries.add(withoutEvents);
                filer.add(filerResult);
                driver.add(driverResult);
            }
        }
        row(database + ": creates, with events", filer, driver, MeasuredStore.Rates::inserts);
        double created = Medians.of(filer, MeasuredStore.Rates::inserts);
        double withoutEvents = Medians.of(entries, Double::doubleValue);
        table.row(
                database + ": creates, driver without events",
                rate(created),
                rate(withoutEvents),
                share(created, withoutEvents),
                "");
        row(database + ": lookups", filer, driver, MeasuredStore.Rates::finds);
        row(database + ": listings of 100 entries", filer, driver, MeasuredStore.Rates::listings);
    }

    private void row(
            String label,
            List<MeasuredStore.Rates> filer,
            List<MeasuredStore.Rates> driver,
            ToDoubleFunction<MeasuredStore.Rates> rate) {
        double filerResult = Medians.of(filer, rate);
        double driverResult = Medians.of(driver, rate);
        table.row(
                label,
                rate(filerResult),
                rate(driverResult),
                share(filerResult, driverResult),
                "80 %" + (filerResult < MIN_RATIO * driverResult ? " MISSED" : ""));
    }

    private static String rate(double calls) {
        return String.format(Locale.ROOT, "%,.0f/s", calls);
    }

    private static String share(double filerResult, double driverResult) {
        return String.format(Locale.ROOT, "%.0f %%", 100 * filerResult / driverResult);
    }
}
