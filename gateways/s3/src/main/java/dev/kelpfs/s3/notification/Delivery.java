package dev.kelpfs.s3.notification;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.ForgottenChangesException;
import dev.kelpfs.s3.event.ObjectChanges;
import dev.kelpfs.s3.event.ObjectEvent;
import dev.kelpfs.s3.notification.DeliveryRecord.Progress;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the events of all buckets to one target, unless another gateway is already doing so. It resumes the change
 * log where the previous gateway stopped, so no event is lost when the target is unavailable or a gateway is killed;
 * events may be delivered twice.
 */
final class Delivery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    /** Delay before retrying an unusable target, whose host name may resolve later. */
    private static final Duration RETRY = Duration.ofMinutes(1);
    private static final long MOST_NANOS_BETWEEN_WRITES = Duration.ofSeconds(13).toNanos();
    /** Allowed clock skew between the client that defines a target and the filer. */
    private static final long SKEW_NANOS = Duration.ofMinutes(1).toNanos();
    /**
     * Maximum look-back when a delivery first starts. Rules are created through gateways, so a target that had no
     * delivery for longer than this had no rules either.
     */
    private static final long MOST_NANOS_BEFORE_START = Duration.ofHours(1).toNanos();
    private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

    private final TargetDefinition definition;
    private final EventTargets targets;
    private final FileTree files;
    private final Ticker ticker;
    private final DeliveryRecord record;
    private final Thread thread;
    private volatile boolean isClosed;
    private volatile String reported = "";

    /** One period in which this gateway holds the lease. */
    private final class Turn {
        private final Lanes lanes;
        private final WatchedBuckets buckets = new WatchedBuckets(files.buckets(), definition.id());
        private final ObjectChanges changes = new ObjectChanges(files.buckets());
        private long readNanos;
        /** Number of rule changes so far. So are the rules. */
        @GuardedBy("this")
        private int ruleChanges;
        private int writtenChanges;
        private Progress written;
        private long writtenCount;
        private long writtenNanos = ticker.nanos();

        Turn(Progress start, EventTarget target) throws IOException {
            readNanos = start.nanos();
            written = start;
            buckets.restore(start.buckets());
            lanes = new Lanes(definition.id(), target, record::isHeld, start.nanos(), ticker);
        }

        /** Runs until the thread is interrupted, which also happens when another gateway takes over. */
        void run() throws InterruptedException {
            Thread self = Thread.currentThread();
            Thread keeper = Thread.ofVirtual().name("kelp-s3-events-" + definition.id() + "-keeper").start(() -> {
                if (keep()) self.interrupt();
            });
            try {
                while (true) {
                    follow();
                    ticker.sleep(PAUSE);
                }
            } finally {
                keeper.interrupt();
                lanes.close();
            }
        }

        private void follow() throws InterruptedException {
            try {
                files.follow(readNanos, this::next);
            } catch (ForgottenChangesException late) {
                LOG.error("events for target {} were lost: it accepted none for so long that the filer discarded the" + " changes after {} ({})",
                        definition.id(), readNanos, late.getMessage());
                forget();
            } catch (IOException | RuntimeException away) {
                if (Thread.interrupted()) throw new InterruptedException();
                report("cannot read the change log: " + away.getMessage());
            }
        }

        /** Resumes from the oldest available change, with the current rules. */
        private synchronized void forget() throws InterruptedException {
            try {
                buckets.readAt(files, files.latestChange());
                ruleChanges++;
                readNanos = 0;
            } catch (IOException | RuntimeException away) {
                if (Thread.interrupted()) throw new InterruptedException();
                report("cannot read the rules: " + away.getMessage());
            }
        }

        private void next(SubscribeMetadataResponse message) throws IOException {
            try {
                if (message.hasEventNotification()) take(message);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("event delivery is stopping");
            }
            lanes.passed(message.getTsNs());
            readNanos = message.getTsNs();
            reported = "";
        }

        private void take(SubscribeMetadataResponse message) throws InterruptedException {
            if (!buckets.isOfBucket(message)) {
                for (ObjectEvent event : changes.of(message)) {
                    Optional<String> json = buckets.message(event);
                    if (json.isPresent()) lanes.add(event.bucket() + "/" + event.key(), json.get(), message.getTsNs());
                }
            } else if (buckets.changesRules(message)) {
                // The rules are checkpointed together with the time up to which everything was sent under the old ones.
                lanes.awaitAll();
                Optional<String> test;
                synchronized (this) {
                    test = buckets.apply(message);
                    ruleChanges++;
                    lanes.passed(message.getTsNs() - 1);
                }
                if (test.isPresent()) {
                    lanes.add("", test.get(), message.getTsNs());
                    // Object events use other queues and could otherwise overtake the test event.
                    lanes.awaitAll();
                }
            }
        }

        /**
         * Checkpoints the progress periodically, which also renews the lease.
         *
         * @return whether another gateway has taken over
         */
        private boolean keep() {
            try {
                while (true) {
                    ticker.sleep(PAUSE);
                    try {
                        if (!write(false)) return true;
                    } catch (IOException | RuntimeException unreachable) {
                        report("cannot store the checkpoint: " + unreachable.getMessage());
                    }
                }
            } catch (InterruptedException stopping) {
                return false;
            }
        }

        private synchronized boolean write(boolean isEnd) throws IOException {
            boolean hasNewRules = ruleChanges != writtenChanges;
            Progress progress = new Progress(
                    lanes.sentNanos(), hasNewRules ? buckets.stored() : written.buckets(), lanes.problem());
            long count = lanes.count();
            boolean isDue = isEnd || hasNewRules || count != writtenCount || !progress.problem().equals(written.problem())
                    || ticker.nanos() - writtenNanos >= MOST_NANOS_BETWEEN_WRITES;
            if (!isDue) return true;
            boolean isMine = record.save(progress, hasNewRules, isEnd);
            written = progress;
            writtenCount = count;
            writtenChanges = ruleChanges;
            writtenNanos = ticker.nanos();
            return isMine;
        }
    }

    /**
     * Starts the delivery.
     *
     * @param gateway this gateway's unique name
     */
    Delivery(TargetDefinition definition, EventTargets targets, FileTree files, String gateway, Ticker ticker) {
        this.definition = definition;
        this.targets = targets;
        this.files = files;
        this.ticker = ticker;
        this.record = new DeliveryRecord(files, definition.id(), gateway, ticker);
        this.thread = Thread.ofVirtual().name("kelp-s3-events-" + definition.id()).start(this::run);
    }

    private void run() {
        while (!isClosed) {
            try {
                tryTurn();
                if (!isClosed) ticker.sleep(PAUSE);
            } catch (InterruptedException over) {
                // Either closing, or another gateway took over and this one returns to standby.
            }
        }
    }

    private void tryTurn() throws InterruptedException {
        try {
            turn();
        } catch (IOException | RuntimeException failed) {
            report(String.valueOf(failed.getMessage()));
        }
    }

    private void turn() throws IOException, InterruptedException {
        Optional<Progress> start = record.take(this::first);
        if (start.isEmpty()) return;
        EventTarget target;
        try {
            target = targets.open(definition);
        } catch (IOException | RuntimeException wrong) {
            report(String.valueOf(wrong.getMessage()));
            record.save(new Progress(start.get().nanos(), start.get().buckets(), reported), false, true);
            ticker.sleep(RETRY);
            return;
        }
        try (target) {
            Turn turn = new Turn(start.get(), target);
            try {
                turn.run();
            } finally {
                // Clear the interrupt, or the call to the filer would fail.
                Thread.interrupted();
                turn.write(true);
            }
        }
    }

    /** Returns the initial progress. No rule can have referred to the target before it was defined. */
    private Progress first() throws IOException {
        long latest = files.latestChange();
        long start = Math.clamp(definition.createdNanos() - SKEW_NANOS, latest - MOST_NANOS_BEFORE_START, latest - SKEW_NANOS);
        WatchedBuckets buckets = new WatchedBuckets(files.buckets(), definition.id());
        buckets.readAt(files, start);
        return new Progress(start, buckets.stored(), "");
    }

    private void report(String problem) {
        if (!problem.equals(reported)) LOG.warn("delivery to event target {} is stalled: {}", definition.id(), problem);
        reported = problem;
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        try {
            if (!thread.join(STOP_LIMIT)) LOG.warn("timed out stopping event delivery to {}", definition.id());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
