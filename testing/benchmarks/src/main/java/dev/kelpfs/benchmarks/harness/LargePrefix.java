package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.RocksDbStore;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * A bucket with a very large number of empty objects under one prefix, plus a thousand other buckets. Written directly
 * to a filer's metadata store before the filer starts.
 */
final class LargePrefix {
    static final String BUCKET = "many";
    static final String PREFIX = "photos/";
    private static final int THREADS = 4;
    private static final int OTHER_BUCKETS = 1000;
    /** Uses Go's directory mode bit, as SeaweedFS does. */
    private static final int DIRECTORY_MODE = 1 << 31 | 0755;

    private LargePrefix() {}

    /**
     * Writes the entries.
     *
     * @param store path of the filer's store, which this method creates
     */
    static void write(Path store, int count) throws IOException, InterruptedException {
        Files.createDirectories(store.getParent());
        InstantSource clock = InstantSource.system();
        EntryPath buckets = EntryPath.parse("/buckets");
        EntryPath directory = EntryPath.parse(buckets + "/" + BUCKET + "/" + PREFIX.substring(0, PREFIX.length() - 1));
        try (EntryStore metadata = RocksDbStore.open(store);
                Namespace namespace = Namespace.open(
                        metadata,
                        ChangeLog.open(metadata, clock, new Seed(1).random()),
                        clock,
                        new BucketPaths(buckets),
                        () -> PathRules.NONE);
                ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Future<?>> parts = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                int first = thread;
                parts.add(threads.submit(() -> {
                    for (int i = first; i < count; i += THREADS) {
                        namespace.create(
                                directory.child(name(i)), file(clock.instant().getEpochSecond()), WriteOptions.DEFAULT);
                    }
                    return null;
                }));
            }
            parts.add(threads.submit(() -> {
                for (int i = 0; i < OTHER_BUCKETS; i++) {
                    namespace.create(
                            buckets.child(String.format(Locale.ROOT, "bucket-%04d", i)),
                            directory(clock.instant().getEpochSecond()),
                            WriteOptions.DEFAULT);
                }
                return null;
            }));
            for (Future<?> part : parts) part.get();
        } catch (ExecutionException e) {
            throw new IOException("failed to write the entries: " + e.getCause(), e.getCause());
        }
    }

    private static String name(int number) {
        return String.format(Locale.ROOT, "%08d.jpg", number);
    }

    static String key(int number) {
        return PREFIX + name(number);
    }

    private static Entry directory(long epochSecond) {
        return Entry.newBuilder()
                .setIsDirectory(true)
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(DIRECTORY_MODE)
                        .setMtime(epochSecond)
                        .setCrtime(epochSecond))
                .build();
    }

    private static Entry file(long epochSecond) {
        return Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(0644)
                        .setMtime(epochSecond)
                        .setCrtime(epochSecond))
                .build();
    }
}
