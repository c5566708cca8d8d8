package dev.kelpfs.sync.follow;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.ChangeApplier.Counts;
import dev.kelpfs.sync.follow.ChangeApplier.Progress;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a filer's change log and applies it to a target. The first run begins with an initial copy of all existing
 * entries.
 *
 * <p>Delivery is at least once: the stored offset advances only after changes have been applied or recorded as failed,
 * so a restart may replay a few. The follower waits while the source or the target is unreachable. Thread-safe.
 */
public final class ChangeFollower extends Follower {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeFollower.class);
    private static final Duration RECONNECT_BACKOFF = Duration.ofSeconds(1);
    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    private static final int TICKS_PER_SAVE = 3;
    private static final int TICKS_PER_REPORT = 60;

    private final FilerClient source;
    private final InstantSource clock;
    /** Released once the desired state (paused or running) has been loaded. */
    private final CountDownLatch desiredStateLoaded = new CountDownLatch(1);

    private volatile boolean isClosed;
    private volatile boolean isFirstCopy;
    private volatile @Nullable ChangeStream stream;
    /** Last stored offset. Accessed by one thread at a time. */
    private long savedOffset;

    private ChangeFollower(
            Options options,
            FilerClient source,
            ChangeTarget target,
            OffsetStore offsets,
            InstantSource clock,
            Ticker ticker)
            throws IOException {
        long offset = offsets.offsetNanos();
        super(options, source, target, offsets, offset, ticker);
        this.source = source;
        this.clock = clock;
        this.savedOffset = offset;
        this.isFirstCopy = offset == 0;
    }

    /**
     * Starts following at the stored offset. If there is none, copies all existing entries first.
     *
     * @param source the source filer; the caller closes it after the follower
     * @throws IOException if the offset cannot be read
     */
    public static ChangeFollower start(
            Options options,
            FilerClient source,
            ChangeTarget target,
            OffsetStore offsets,
            InstantSource clock,
            Ticker ticker)
            throws IOException {
        ChangeFollower follower = new ChangeFollower(options, source, target, offsets, clock, ticker);
        long offset = follower.savedOffset;
        follower.launch(() -> follower.run(offset));
        follower.launch(follower::maintain);
        return follower;
    }

    @Override
    public FollowerStatus status() {
        Counts counts = applier.counts();
        boolean isBehind = counts.pending() > 0 || !waitReason.current().isEmpty();
        long lag = isBehind && counts.offsetNanos() > 0 ? Math.max(0, EpochNanos.now(clock) - counts.offsetNanos()) : 0;
        return status(counts, Duration.ofNanos(lag), isFirstCopy);
    }

    @Override
    public boolean catchUp() throws IOException, InterruptedException {
        long untilNanos = source.latestChangeNanos();
        return await(() -> !isFirstCopy && !hasUnappliedChange(untilNanos));
    }

    /** Reads the log, because the offset does not advance over changes outside the scope. */
    private boolean hasUnappliedChange(long untilNanos) throws IOException {
        Counts counts = applier.counts();
        if (counts.offsetNanos() >= untilNanos) return false;
        if (counts.pending() > 0) return true;
        // With the follower's id, the filer would end the follower's own subscription.
        try (ChangeStream changes = source.follow(request(counts.offsetNanos(), 0).toBuilder()
                .clearClientId()
                .clearClientSupportsBatching()
                .setUntilNs(untilNanos)
                .build())) {
            for (Optional<SubscribeMetadataResponse> next = changes.next(); next.isPresent(); next = changes.next()) {
                if (change(next.get()).isPresent()) return true;
            }
        }
        return false;
    }

    private void run(long offsetNanos) throws InterruptedException {
        loadDesiredState();
        long start = offsetNanos == 0 ? runInitialCopy() : offsetNanos;
        isFirstCopy = false;
        follow(start);
    }

    /** Loads the desired state, so that a pause takes effect before the first change, even after a restart. */
    private void loadDesiredState() throws InterruptedException {
        String report = ReportFiles.name(options.target(), options.scope().directory());
        while (true) {
            try {
                if (DesiredState.find(source, report).isPaused()) applier.setPaused(true);
                waitReason.recovered("source");
                desiredStateLoaded.countDown();
                return;
            } catch (IOException failure) {
                waitReason.waitsFor("source", failure);
                ticker.sleep(RECONNECT_BACKOFF);
            }
        }
    }

    /** Runs the initial copy and returns the timestamp from which to follow changes. */
    private long runInitialCopy() throws InterruptedException {
        LOG.info("{}: no stored offset; starting initial copy", options.name());
        while (true) {
            try {
                long start = offsets.firstCopyNanos("source", source);
                ScopeWalk.visit(
                        source,
                        options.scope(),
                        target::wantsChildren,
                        (entry, bytes) -> applier.copy(entry, start, bytes));
                applier.awaitAll();
                applier.passed(start);
                if (save()) offsets.endFirstCopy();
                Counts done = applier.counts();
                if (done.failed() == 0)
                    LOG.info("{}: initial copy complete, {} entries copied", options.name(), done.applied());
                else
                    LOG.warn(
                            "{}: initial copy finished with {} entries copied and {} failed: {}",
                            options.name(),
                            done.applied(),
                            done.failed(),
                            status());
                return start;
            } catch (IOException failure) {
                waitReason.waitsFor("source", failure);
                ticker.sleep(RECONNECT_BACKOFF);
            }
        }
    }

    private void follow(long offsetNanos) throws InterruptedException {
        long readNanos = offsetNanos;
        for (int epoch = 1; !isClosed; epoch++) {
            try (ChangeStream changes = source.follow(request(readNanos, epoch))) {
                stream = changes;
                for (Optional<SubscribeMetadataResponse> next = changes.next();
                        next.isPresent();
                        next = changes.next()) {
                    waitReason.recovered("source");
                    readNanos = Math.max(readNanos, process(next.get()));
                    for (SubscribeMetadataResponse event : next.get().getEventsList())
                        readNanos = Math.max(readNanos, process(event));
                }
            } catch (IOException failure) {
                if (!isClosed) waitReason.waitsFor("source", failure);
            }
            ticker.sleep(RECONNECT_BACKOFF);
        }
    }

    private SubscribeMetadataRequest request(long sinceNanos, int epoch) {
        return SubscribeMetadataRequest.newBuilder()
                .setClientName(options.clientName())
                .setClientId(options.clientId())
                .setClientEpoch(epoch)
                .setPathPrefix(options.scope().prefix())
                .setSinceNs(sinceNanos)
                .setSignature(options.withheldSignature())
                .setClientSupportsBatching(true)
                .setClientSupportsIdleHeartbeat(true)
                .build();
    }

    /** Processes an event and returns the timestamp up to which the log has been read. */
    private long process(SubscribeMetadataResponse event) throws InterruptedException {
        // Heartbeats carry no change.
        if (!event.hasEventNotification()) return 0;
        Optional<Change> change = change(event);
        if (change.isPresent()) applier.take(change.get(), event.getSerializedSize());
        else applier.passed(event.getTsNs());
        return event.getTsNs();
    }

    /** Returns the change that the target needs for an event, if any. */
    private Optional<Change> change(SubscribeMetadataResponse event) {
        boolean isKnown = options.withheldSignature() != 0
                && event.getEventNotification().getSignaturesList().contains(options.withheldSignature());
        return isKnown || !event.hasEventNotification()
                ? Optional.empty()
                : Change.of(event).flatMap(options.scope()::restrict).filter(target::wants);
    }

    private void maintain() throws InterruptedException {
        desiredStateLoaded.await();
        for (int tick = 1; !isClosed; tick++) {
            ticker.sleep(TICK_INTERVAL);
            applier.retryDue();
            if (tick % TICKS_PER_SAVE == 0) save();
            if (tick % TICKS_PER_REPORT == 0) LOG.info("{}", status());
        }
    }

    /**
     * Persists progress. Failed paths are stored before the offset, because the offset has already moved past them.
     */
    @Override
    synchronized void store() throws IOException {
        Progress progress = storeFailures();
        if (progress.offsetNanos() != savedOffset) offsets.setOffset(progress.offsetNanos());
        savedOffset = progress.offsetNanos();
        target.passed(progress.earliestNanos());
    }

    @Override
    public void close() {
        isClosed = true;
        ChangeStream open = stream;
        if (open != null) open.close();
        super.close();
    }
}
