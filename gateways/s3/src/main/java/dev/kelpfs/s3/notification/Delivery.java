package dev.kelpfs.s3.notification;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filesystem.ChangesExpiredException;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.s3.event.ObjectChanges;
import dev.kelpfs.s3.event.ObjectEvent;
import dev.kelpfs.s3.notification.DeliveryRecord.Progress;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the events of all buckets to one target, unless another gateway holds the target's lease. Delivery is at
 * least once: it resumes from the last checkpoint in the change log, so no event is lost when the target is unavailable
 * or a gateway is killed.
 */
final class Delivery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    /**
     * Delay before retrying a target that could not be opened, for example because its host name does not resolve yet.
     */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private static final long MAX_CHECKPOINT_INTERVAL_NANOS =
            Duration.ofSeconds(13).toNanos();
    /** Allowed clock skew between the client that defines a target and the filer. */
    private static final long SKEW_NANOS = Duration.ofMinutes(1).toNanos();
    /**
     * Maximum look-back when a delivery first starts. Older changes can be skipped: rules are created through a
     * gateway, which would have started the delivery at that time.
     */
    private static final long MAX_LOOKBACK_NANOS = Duration.ofHours(1).toNanos();

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final TargetDefinition definition;
    private final EventTarget.Factory targets;
    private final FileTree files;
    private final Ticker ticker;
    private final DeliveryRecord record;
    private final Thread thread;
    private volatile boolean isClosed;
    private volatile String lastProblem = "";

    /** The delivery state for one lease term of this gateway. */
    private final class Term {
        private final EventDispatcher dispatcher;
        private final WatchedBuckets buckets = new WatchedBuckets(files.buckets(), definition.id());
        private final ObjectChanges changes = new ObjectChanges(files.buckets());
        private long readNanos;
        /** Number of rule changes so far. The rules themselves are guarded by the same lock. */
        @GuardedBy("this")
        private int ruleChanges;

        private int writtenChanges;
        private Progress written;
        private long writtenCount;
        private long writtenNanos = ticker.nanos();

        Term(Progress start, EventTarget target) throws IOException {
            readNanos = start.nanos();
            written = start;
            buckets.restore(start.buckets());
            dispatcher = new EventDispatcher(definition.id(), target, record::isHeld, start.nanos(), ticker);
        }

        /** Runs until the thread is interrupted, which also happens when another gateway takes over. */
        void run() throws InterruptedException {
            Thread self = Thread.currentThread();
            Thread checkpointer = Thread.ofVirtual()
                    .name("kelp-s3-events-" + definition.id() + "-keeper")
                    .start(() -> {
                        if (checkpointLoop()) self.interrupt();
                    });
            try {
                while (true) {
                    follow();
                    ticker.sleep(POLL_INTERVAL);
                }
            } finally {
                checkpointer.interrupt();
                dispatcher.close();
            }
        }

        private void follow() throws InterruptedException {
            try {
                files.follow(readNanos, this::next);
            } catch (ChangesExpiredException e) {
                LOG.error(
                        "events for target {} were lost: it accepted none for so long that the filer discarded the"
                                + " changes after {} ({})",
                        definition.id(),
                        readNanos,
                        e.getMessage());
                resetPosition();
            } catch (IOException | RuntimeException e) {
                if (Thread.interrupted()) throw new InterruptedException();
                report("cannot read the change log: " + e.getMessage());
            }
        }

        /** Resumes from the oldest available change, with the current rules. */
        private synchronized void resetPosition() throws InterruptedException {
            try {
                buckets.readAt(files, files.latestChange());
                ruleChanges++;
                readNanos = 0;
            } catch (IOException | RuntimeException e) {
                if (Thread.interrupted()) throw new InterruptedException();
                report("cannot read the rules: " + e.getMessage());
            }
        }

        private void next(SubscribeMetadataResponse message) throws IOException {
            try {
                if (message.hasEventNotification()) process(message);
            } catch (InterruptedException e) {
                throw Interrupts.asIoException("event delivery is stopping");
            }
            dispatcher.advanceTo(message.getTsNs());
            readNanos = message.getTsNs();
            lastProblem = "";
        }

        private void process(SubscribeMetadataResponse message) throws InterruptedException {
            if (!buckets.isBucketChange(message)) {
                for (ObjectEvent event : changes.of(message)) {
                    Optional<String> json = buckets.message(event);
                    if (json.isPresent())
                        dispatcher.add(event.bucket() + "/" + event.key(), json.get(), message.getTsNs());
                }
            } else if (buckets.changesRules(message)) {
                // Drain the queues first, so that a checkpoint never pairs the new rules with unsent events from the
                // old ones.
                dispatcher.awaitAll();
                Optional<String> test;
                synchronized (this) {
                    test = buckets.apply(message);
                    ruleChanges++;
                    dispatcher.advanceTo(message.getTsNs() - 1);
                }
                if (test.isPresent()) {
                    dispatcher.add("", test.get(), message.getTsNs());
                    // Wait for the test event, because object events use other queues and could overtake it.
                    dispatcher.awaitAll();
                }
            }
        }

        /**
         * Checkpoints the progress periodically, which also renews the lease.
         *
         * @return whether another gateway has taken over
         */
        private boolean checkpointLoop() {
            try {
                while (true) {
                    ticker.sleep(POLL_INTERVAL);
                    try {
                        if (!write(false)) return true;
                    } catch (IOException | RuntimeException e) {
                        report("cannot store the checkpoint: " + e.getMessage());
                    }
                }
            } catch (InterruptedException e) {
                return false;
            }
        }

        private synchronized boolean write(boolean isEnd) throws IOException {
            boolean hasNewRules = ruleChanges != writtenChanges;
            Progress progress = new Progress(
                    dispatcher.sentNanos(), hasNewRules ? buckets.stored() : written.buckets(), dispatcher.problem());
            long count = dispatcher.count();
            boolean isDue = isEnd
                    || hasNewRules
                    || count != writtenCount
                    || !progress.problem().equals(written.problem())
                    || ticker.nanos() - writtenNanos >= MAX_CHECKPOINT_INTERVAL_NANOS;
            if (!isDue) return true;
            boolean isHolder = record.save(progress, hasNewRules, isEnd);
            written = progress;
            writtenCount = count;
            writtenChanges = ruleChanges;
            writtenNanos = ticker.nanos();
            return isHolder;
        }
    }

    /**
     * Starts the delivery.
     *
     * @param gateway this gateway's unique name
     */
    Delivery(TargetDefinition definition, EventTarget.Factory targets, FileTree files, String gateway, Ticker ticker) {
        this.definition = definition;
        this.targets = targets;
        this.files = files;
        this.ticker = ticker;
        this.record = new DeliveryRecord(files, definition.id(), gateway, ticker);
        this.thread =
                Thread.ofVirtual().name("kelp-s3-events-" + definition.id()).start(this::run);
    }

    private void run() {
        while (!isClosed) {
            try {
                tryRunTerm();
                if (!isClosed) ticker.sleep(POLL_INTERVAL);
            } catch (InterruptedException e) {
                // Either closing, or another gateway took over and this one returns to standby.
            }
        }
    }

    private void tryRunTerm() throws InterruptedException {
        try {
            term();
        } catch (IOException | RuntimeException e) {
            report(String.valueOf(e.getMessage()));
        }
    }

    private void term() throws IOException, InterruptedException {
        Optional<Progress> start = record.acquire(this::initialProgress);
        if (start.isEmpty()) return;
        EventTarget target;
        try {
            target = targets.open(definition);
        } catch (IOException | RuntimeException e) {
            report(String.valueOf(e.getMessage()));
            record.save(new Progress(start.get().nanos(), start.get().buckets(), lastProblem), false, true);
            ticker.sleep(RETRY_DELAY);
            return;
        }
        try (target) {
            Term term = new Term(start.get(), target);
            try {
                term.run();
            } finally {
                // Clear the interrupt, or the call to the filer would fail.
                Thread.interrupted();
                term.write(true);
            }
        }
    }

    /**
     * Returns the initial checkpoint. It starts at about the target's creation time, since no earlier rule can refer to
     * the target.
     */
    private Progress initialProgress() throws IOException {
        long latest = files.latestChange();
        long start =
                Math.clamp(definition.createdNanos() - SKEW_NANOS, latest - MAX_LOOKBACK_NANOS, latest - SKEW_NANOS);
        WatchedBuckets buckets = new WatchedBuckets(files.buckets(), definition.id());
        buckets.readAt(files, start);
        return new Progress(start, buckets.stored(), "");
    }

    private void report(String problem) {
        if (!problem.equals(lastProblem))
            LOG.warn("delivery to event target {} is stalled: {}", definition.id(), problem);
        lastProblem = problem;
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        try {
            if (!thread.join(STOP_TIMEOUT)) LOG.warn("timed out stopping event delivery to {}", definition.id());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
