package dev.kelpfs.s3.lifecycle;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.s3.event.EventOrigin;
import dev.kelpfs.s3.event.EventType;
import dev.kelpfs.s3.listing.BucketWalk;
import dev.kelpfs.s3.multipart.IncompleteUploads;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the lifecycle rules of all buckets 24 times a day, deleting expired objects and uploads. Safe to run on
 * several gateways concurrently.
 */
public final class LifecycleRun {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleRun.class);
    /** The length of a day, unless it is shortened for testing. */
    public static final Duration DAY = Duration.ofDays(1);

    private static final int RUNS_PER_DAY = 24;

    private final ObjectTree objects;
    private final IncompleteUploads uploads;
    private final Duration day;

    /**
     * Creates a runner.
     *
     * @param day the length of a day for the rules
     */
    public LifecycleRun(ObjectTree objects, Duration day) {
        this.objects = objects;
        this.uploads = new IncompleteUploads(objects);
        this.day = day;
    }

    /**
     * Starts the periodic runs.
     *
     * @param day the length of a day for the rules
     */
    public static PeriodicTask start(ObjectTree objects, InstantSource clock, Ticker ticker, Duration day) {
        if (!day.equals(DAY))
            LOG.warn(
                    "-s3.lifecycleDay shortens a day to {} s; objects will expire sooner than their rules specify",
                    day.toSeconds());
        LifecycleRun run = new LifecycleRun(objects, day);
        return new PeriodicTask(
                        "applying lifecycle rules",
                        Thread.ofVirtual().name("kelp-s3-lifecycle").factory(),
                        ticker,
                        Duration.ofNanos(day.toNanos() / RUNS_PER_DAY),
                        () -> run.runAll(clock.instant()))
                .start();
    }

    /** Processes all buckets once. A bucket that fails is logged and retried on the next run. */
    public void runAll(Instant now) {
        List<Entry> buckets = new ArrayList<>();
        try {
            objects.files().list(objects.files().buckets(), NameRange.ALL, entry -> {
                if (entry.containsExtended(LifecycleHandlers.ATTRIBUTE)) buckets.add(entry);
                return !Thread.currentThread().isInterrupted();
            });
        } catch (IOException | RuntimeException e) {
            LOG.error("cannot list buckets to apply lifecycle rules: {}", e.getMessage());
        }
        EventOrigin origin = new EventOrigin(EventType.EXPIRY, "lifecycle-" + now.getEpochSecond(), "", "");
        for (Entry bucket : buckets) {
            if (Thread.currentThread().isInterrupted()) return;
            try {
                List<LifecycleRule> rules = LifecycleRules.ofStored(
                        bucket.getExtendedOrThrow(LifecycleHandlers.ATTRIBUTE).toByteArray());
                origin.during(() -> run(
                        bucket.getName(),
                        rules.stream().map(rule -> rule.withDay(day)).toList(),
                        now));
            } catch (IOException | RuntimeException e) {
                // One bad entry must not abort the run for all buckets.
                LOG.error("failed to apply the lifecycle rules of bucket {}: {}", bucket.getName(), e.getMessage());
            }
        }
    }

    /** Processes one bucket and returns the number of deleted versions and uploads. */
    private long run(String bucket, List<LifecycleRule> rules, Instant now) throws IOException {
        long[] count = new long[2];
        KeyExpiry expiry = new KeyExpiry(objects, bucket, rules, now);
        new BucketWalk(objects).forEach(bucket, (key, versions) -> count[0] += expiry.apply(key, versions));
        count[1] = uploads.deleteIf(
                bucket, (key, initiated) -> rules.stream().anyMatch(rule -> rule.aborts(key, initiated, now)));
        if (count[0] + count[1] > 0) {
            LOG.info(
                    "lifecycle rules of bucket {} deleted {} versions and {} incomplete uploads",
                    bucket,
                    count[0],
                    count[1]);
        }
        return count[0] + count[1];
    }
}
