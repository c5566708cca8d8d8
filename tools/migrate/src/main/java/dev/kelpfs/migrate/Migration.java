package dev.kelpfs.migrate;

import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.migrate.Report.Count;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** One run of a migration into a Kelp cluster. It only reads from the source. Not thread-safe. */
public final class Migration {
    /** The number of objects in a row that may fail because an endpoint is down, before the run ends. */
    private static final int MAX_CONSECUTIVE_OUTAGES = 20;

    private final Endpoint target;
    private final Options options;
    private final Reporter reporter;
    private final Report report;
    private final AtomicInteger outages = new AtomicInteger();

    /**
     * How to migrate.
     *
     * @param concurrency the number of objects in progress
     * @param deletes whether to delete imported versions that the source no longer has
     * @param isQuick whether to skip comparing the tags and locks of versions that have been copied before
     * @param verifies whether to read every version from both sides and compare the content
     * @param kmsKey the key for SSE-KMS objects; empty to store them with SSE-S3
     */
    public record Options(
            int concurrency, boolean deletes, boolean isQuick, boolean verifies, String kmsKey, InstantSource clock) {}

    private Migration(Endpoint target, Options options, Reporter reporter) {
        this.target = target;
        this.options = options;
        this.reporter = reporter;
        this.report = new Report(reporter);
    }

    /**
     * Starts a run.
     *
     * @param reporter receives a line for each bucket, and as warnings everything that is not carried over
     * @throws IOException unless the target is Kelp and its key may import
     */
    public static Migration into(Endpoint target, Options options, Reporter reporter) throws IOException {
        if (target.call(Call.of("GET", "").header(Call.IMPORT, "true"))
                .header(Call.IMPORT)
                .isEmpty())
            throw new IOException(target + " is not a Kelp S3 gateway that accepts imports; nothing was copied");
        return new Migration(target, options, reporter);
    }

    public Report report() {
        return report;
    }

    static String kmsNote(String bucket) {
        return "bucket " + bucket + ": SSE-KMS becomes SSE-S3, because -kmsKey names no key in Kelp's KMS";
    }

    /**
     * Imports users, keys, groups and policies.
     *
     * @param archive the result of {@code mc admin cluster iam export}
     * @param rootUser the name of MinIO's root user, whose service accounts are in the archive; empty if unknown
     */
    public void importIdentities(InputStream archive, String rootUser) throws IOException {
        new IdentityMigration(IamArchive.read(archive), rootUser, target, report).run();
    }

    /**
     * Copies buckets with their objects and settings.
     *
     * @param names the buckets; empty for all
     * @throws IOException if the buckets cannot be listed, or an endpoint stays unavailable
     */
    public void copyBuckets(Endpoint source, List<String> names) throws IOException, InterruptedException {
        for (String bucket : names.isEmpty() ? buckets(source) : names) {
            long failedBefore = report.get(Count.FAILED);
            long copiedBefore = report.get(Count.COPIED);
            try {
                source.call(Call.of("GET", bucket).parameter("max-keys", "1"));
                BucketMigration settings = new BucketMigration(source, target, bucket, options, report);
                settings.prepare();
                copyObjects(source, bucket);
                settings.finish();
                report.add(Count.BUCKETS, 1);
            } catch (RejectedException e) {
                if (e.isTransient()) throw e;
                report.failed("bucket " + bucket, e);
            }
            long failed = report.get(Count.FAILED) - failedBefore;
            reporter.message(bucket + ": " + (report.get(Count.COPIED) - copiedBefore) + " copied"
                    + (failed == 0 ? "" : ", " + failed + " not migrated"));
        }
    }

    private static List<String> buckets(Endpoint source) throws IOException {
        Xml listing = Xml.parse(source.bytes(Call.of("GET", "")));
        if (!listing.name().equals("ListAllMyBucketsResult"))
            throw new IOException("expected a list of buckets from " + source + ", got " + listing.name());
        return listing.all("Buckets", "Bucket").stream()
                .map(bucket -> bucket.text("Name"))
                .toList();
    }

    /** Walks both listings in step. Kelp's may include objects that this run has copied, which is harmless. */
    private void copyObjects(Endpoint source, String bucket) throws IOException, InterruptedException {
        Histories theirs = new Histories(source, bucket);
        Histories ours = new Histories(target, bucket);
        Semaphore slots = new Semaphore(options.concurrency());
        try (ProgressMeter progress = reporter.progress(bucket, "versions");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            String highest = "";
            while (theirs.nextKey().isPresent() || ours.nextKey().isPresent()) {
                if (outages.get() >= MAX_CONSECUTIVE_OUTAGES)
                    throw new IOException("stopped after " + MAX_CONSECUTIVE_OUTAGES + " objects in a row failed");
                String key = Stream.concat(theirs.nextKey().stream(), ours.nextKey().stream())
                        .min(Histories.KEY_ORDER)
                        .orElseThrow();
                List<Version> listed = theirs.nextKey().equals(Optional.of(key)) ? theirs.next() : List.of();
                // If the source lists a key late, Kelp's listing is already past it.
                boolean isLate = Histories.KEY_ORDER.compare(key, highest) <= 0;
                if (!isLate) highest = key;
                List<Version> stored = ours.nextKey().equals(Optional.of(key))
                        ? ours.next()
                        : isLate ? Histories.of(target, bucket, key) : List.of();
                slots.acquire();
                threads.execute(() -> {
                    try {
                        new ObjectMigration(source, target, options, report, progress).run(bucket, key, listed, stored);
                        outages.set(0);
                    } catch (IOException | RuntimeException e) {
                        outages.incrementAndGet();
                        report.failed(
                                bucket + "/" + key,
                                e instanceof IOException ? String.valueOf(e.getMessage()) : e.toString());
                    } finally {
                        slots.release();
                    }
                });
            }
        }
    }
}
