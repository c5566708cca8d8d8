package dev.kelpfs.benchmarks.stores;

import dev.kelpfs.benchmarks.stores.RawDatabaseClient.EntryRow;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryCodec;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.StoreSettings;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import dev.kelpfs.namespace.store.external.ExternalStore;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FileId;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Benchmarks a filer's metadata store and the raw driver on the same database. Each client uses its own directory, so
 * there is no lock contention.
 */
final class MeasuredStore implements AutoCloseable {
    private static final int PAGE = 100;
    private static final Entry FILE = Entry.newBuilder()
            .setAttributes(FuseAttributes.newBuilder()
                    .setFileMode(0644)
                    .setMtime(1_700_000_000L)
                    .setFileSize(1024))
            .addChunks(FileChunk.newBuilder()
                    .setSize(1024)
                    .setModifiedTsNs(1)
                    .setETag("rL0Y20zC+Fzt72VPzMSk2A==")
                    .setFid(FileId.newBuilder()
                            .setVolumeId(3)
                            .setFileKey(123_456)
                            .setCookie(789)))
            .build();

    /** Throughput of each operation, in calls per second. */
    record Rates(double inserts, double finds, double listings) {}

    private final EntryStore store;
    private final Namespace names;
    private final List<RawDatabaseClient> raw;
    private final byte[] value = EntryCodec.encode(FILE);
    /** A sample event, as the filer writes it. */
    private final byte[] event;

    private final AtomicLong events = new AtomicLong();
    private final int[] inserted;
    private final int[] rawInserted;

    /**
     * Opens the store.
     *
     * @param raw one raw client per benchmark client
     */
    MeasuredStore(StoreSettings settings, List<RawDatabaseClient> raw) throws IOException, NamespaceException {
        InstantSource clock = InstantSource.system();
        this.store = ExternalStore.open(
                new DatabaseConfig(settings, MeasuredStore.class.getClassLoader()),
                clock,
                Ticker.system(),
                new Seed(1).random());
        this.names = Namespace.open(
                store,
                ChangeLog.open(store, clock, new Seed(1).random()),
                clock,
                new BucketPaths(EntryPath.parse("/buckets")),
                () -> PathRules.NONE);
        this.raw = List.copyOf(raw);
        this.inserted = new int[raw.size()];
        this.rawInserted = new int[raw.size()];
        EntryPath first = EntryPath.parse("/for-" + raw.size()).child(name(0));
        this.event = names.create(first, FILE, WriteOptions.DEFAULT)
                .event()
                .orElseThrow()
                .toByteArray();
    }

    /** Measures the filer. Creates write their change events too, and reads bypass the filer's cache. */
    Rates filer(StoreLoad load) throws Exception {
        List<EntryPath> directories = IntStream.range(0, raw.size())
                .mapToObj(client -> EntryPath.parse("/filer-" + client))
                .toList();
        double inserts = load.run(
                inserted,
                (client, number) ->
                        names.create(directories.get(client).child(name(number)), FILE, WriteOptions.DEFAULT));
        double finds = load.run(new int[raw.size()], (client, number) -> {
            String name = name(number % inserted[client]);
            if (store.find(directories.get(client).child(name)).isEmpty()) throw new IOException(name + " is missing");
        });
        double listings = load.run(new int[raw.size()], (client, number) -> {
            int[] seen = new int[1];
            NameRange names =
                    NameRange.after(name(number % from(inserted[client]))).expecting(PAGE);
            store.list(directories.get(client), names, entry -> ++seen[0] < PAGE);
            requirePage(seen[0], inserted[client]);
        });
        return new Rates(inserts, finds, listings);
    }

    /**
     * Measures the raw driver writing entries without events.
     *
     * @return entries per second
     */
    double rawEntries(StoreLoad load) throws Exception {
        return load.run(rawInserted, (client, number) -> raw.get(client).insert(entry(client, number)));
    }

    private EntryRow entry(int client, int number) {
        return new EntryRow("/bare-" + client, name(number), value);
    }

    /** Measures the raw driver with the same rows as the filer. */
    Rates raw(StoreLoad load) throws Exception {
        double inserts = load.run(
                rawInserted,
                (client, number) -> raw.get(client)
                        .insert(
                                entry(client, number),
                                new EntryRow(
                                        "bare.events", HexFormat.of().toHexDigits(events.incrementAndGet()), event)));
        double finds = load.run(new int[raw.size()], (client, number) -> {
            int size = raw.get(client).find("/bare-" + client, name(number % rawInserted[client]));
            if (size != value.length) throw new IOException("value has " + size + " bytes, expected " + value.length);
        });
        double listings = load.run(
                new int[raw.size()],
                (client, number) -> requirePage(
                        raw.get(client).list("/bare-" + client, name(number % from(rawInserted[client])), PAGE),
                        rawInserted[client]));
        return new Rates(inserts, finds, listings);
    }

    /** Returns the number of start positions from which a full page can be listed, or 1 if there are none. */
    private static int from(int inserted) {
        return Math.max(1, inserted - PAGE);
    }

    private static void requirePage(int seen, int inserted) throws IOException {
        if (seen < Math.min(PAGE, inserted - 1))
            throw new IOException("page has " + seen + " of " + inserted + " entries");
    }

    private static String name(int number) {
        return String.format(Locale.ROOT, "%08d.jpg", number);
    }

    @Override
    public void close() throws IOException, SQLException {
        names.close();
        store.close();
        for (RawDatabaseClient client : raw) client.close();
    }
}
