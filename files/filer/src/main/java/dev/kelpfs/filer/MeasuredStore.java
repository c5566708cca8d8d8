package dev.kelpfs.filer;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.serving.MetricFactory;
import dev.kelpfs.wire.filer.Entry;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Exports the number and duration of a metadata store's operations. Lookups that a cache may answer are not measured.
 * Thread-safe.
 */
final class MeasuredStore implements EntryStore {
    private static final double FIRST_BUCKET_SECONDS = 0.0001;
    private static final int BUCKETS = 24;
    private static final double NANOS_PER_SECOND = 1e9;

    private final EntryStore store;
    private final Ticker ticker;
    private final Series finds;
    private final Series listings;
    private final Series updates;
    private final Series syncs;

    private record Series(CounterDataPoint count, DistributionDataPoint seconds) {}

    /**
     * Registers the metrics.
     *
     * @param name the value of the {@code store} label
     */
    MeasuredStore(EntryStore store, String name, PrometheusRegistry registry, Ticker ticker) {
        this.store = store;
        this.ticker = ticker;
        MetricFactory metrics = new MetricFactory(registry, "SeaweedFS_filerStore_");
        Counter count = metrics.counter(
                "request_total", "metadata store operations; an update is a batch of changes", "store", "type");
        Histogram seconds = metrics.histogram(
                "request_seconds",
                "duration of metadata store operations",
                FIRST_BUCKET_SECONDS,
                BUCKETS,
                "store",
                "type");
        Function<String, Series> series =
                type -> new Series(count.labelValues(name, type), seconds.labelValues(name, type));
        finds = series.apply("find");
        listings = series.apply("list");
        updates = series.apply("update");
        syncs = series.apply("sync");
    }

    private void record(Series series, long startNanos) {
        series.count.inc();
        series.seconds.observe((ticker.nanos() - startNanos) / NANOS_PER_SECOND);
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        long start = ticker.nanos();
        try {
            return store.find(path);
        } finally {
            record(finds, start);
        }
    }

    @Override
    public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
        long start = ticker.nanos();
        try {
            store.list(directory, range, visitor);
        } finally {
            record(listings, start);
        }
    }

    @Override
    public void apply(List<StoreChange> changes) throws IOException {
        long start = ticker.nanos();
        try {
            store.apply(changes);
        } finally {
            record(updates, start);
        }
    }

    @Override
    public void sync() throws IOException {
        long start = ticker.nanos();
        try {
            store.sync();
        } finally {
            record(syncs, start);
        }
    }

    @Override
    public Optional<Entry> findNow(EntryPath path) throws IOException {
        return store.findNow(path);
    }

    @Override
    public Optional<Entry> findCached(EntryPath path) throws IOException {
        return store.findCached(path);
    }

    @Override
    public Map<EntryPath, Optional<Entry>> readAhead(List<EntryPath> paths) throws IOException {
        return store.readAhead(paths);
    }

    @Override
    public Optional<ByteString> value(ByteString key) throws IOException {
        return store.value(key);
    }

    @Override
    public void read(Journal journal, long after, Predicate<JournalRecord> visitor) throws IOException {
        store.read(journal, after, visitor);
    }

    @Override
    public long lastNumber(Journal journal) throws IOException {
        return store.lastNumber(journal);
    }

    @Override
    public void requireListableTree(EntryPath directory) throws IOException {
        store.requireListableTree(directory);
    }

    @Override
    public Duration eventRetention() {
        return store.eventRetention();
    }

    @Override
    public void settle(EntryPath directory) throws IOException {
        store.settle(directory);
    }

    @Override
    public boolean isDurableOnApply() {
        return store.isDurableOnApply();
    }

    @Override
    public boolean supportsConcurrentSync() {
        return store.supportsConcurrentSync();
    }

    @Override
    public void becomeReplica() throws IOException {
        store.becomeReplica();
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
