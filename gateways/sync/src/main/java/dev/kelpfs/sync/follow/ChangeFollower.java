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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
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
public final class ChangeFollower implements Follower, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeFollower.class);
    private static final Duration RECONNECT_BACKOFF = Duration.ofSeconds(1);
    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    private static final int TICKS_PER_SAVE = 3;
    private static final int TICKS_PER_REPORT = 60;

    /**
     * Follower settings.
     *
     * @param source source label for logs and status, such as a filer address
     * @param target target label for logs and status
     * @param clientName name under which the filer lists this follower
     * @param clientId random id that identifies this follower to the filer
     * @param withheldSignature changes that carry this filer signature are skipped; 0 follows all changes
     * @param parallel number of changes applied concurrently
     */
    public record Options(
            String source,
            String target,
            String clientName,
            int clientId,
            Scope scope,
            int withheldSignature,
            int parallel) {
        String name() {
            return source + " -> " + target;
        }
    }

    private final Options options;
    private final FilerClient source;
    private final ChangeTarget target;
    private final OffsetStore offsets;
    private final InstantSource clock;
    private final Ticker ticker;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final WaitReason waitReason;
    private final ChangeApplier applier;
    /** Released once the desired state (paused or running) has been loaded. */
    private final CountDownLatch desiredStateLoaded = new CountDownLatch(1);

    private volatile boolean isClosed;
    private volatile boolean isFirstCopy;
    private volatile @Nullable ChangeStream stream;
    /** Last stored offset. Accessed by one thread at a time. */
    private long savedOffset;

    private long savedFailures;

    private ChangeFollower(
            Options options,
            FilerClient source,
            ChangeTarget target,
            OffsetStore offsets,
            InstantSource clock,
            Ticker ticker)
            throws IOException {
        this.options = options;
        this.source = source;
        this.target = target;
        this.offsets = offsets;
        this.clock = clock;
        this.ticker = ticker;
        this.waitReason = new WaitReason(options.name());
        this.savedOffset = offsets.offsetNanos();
        this.isFirstCopy = savedOffset == 0;
        this.applier = new ChangeApplier(
                options.name(),
                source,
                target,
                options.parallel(),
                savedOffset,
                offsets.failed(),
                ticker,
                threads,
                waitReason);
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
        follower.threads.execute(() -> follower.run(offset));
        follower.threads.execute(follower::maintain);
        return follower;
    }

    @Override
    public void setPaused(boolean isPaused) {
        applier.setPaused(isPaused);
    }

    @Override
    public void retryFailed() {
        applier.retryAll();
    }

    @Override
    public void skip(String path) {
        applier.skip(path);
    }

    @Override
    public FollowerStatus status() {
        Counts counts = applier.counts();
        boolean isBehind = counts.pending() > 0 || !waitReason.current().isEmpty();
        long lag = isBehind && counts.offsetNanos() > 0 ? Math.max(0, EpochNanos.now(clock) - counts.offsetNanos()) : 0;
        return new FollowerStatus(
                options.source(),
                options.target(),
                options.clientName(),
                options.scope().directory(),
                waitReason.current(),
                applier.isPaused(),
                counts.applied(),
                counts.pending(),
                counts.failed(),
                counts.examples(),
                counts.offsetNanos(),
                Duration.ofNanos(lag),
                isFirstCopy);
    }

    private void run(long offsetNanos) {
        try {
            loadDesiredState();
            long start = offsetNanos == 0 ? runInitialCopy() : offsetNanos;
            isFirstCopy = false;
            follow(start);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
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
                ScopeWalk.visit(source, options.scope(), (entry, bytes) -> applier.copy(entry, start, bytes));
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
        boolean isKnown = options.withheldSignature() != 0
                && event.getEventNotification().getSignaturesList().contains(options.withheldSignature());
        Optional<Change> change = isKnown
                ? Optional.empty()
                : Change.of(event).flatMap(options.scope()::restrict).filter(target::wants);
        if (change.isPresent()) applier.take(change.get(), event.getSerializedSize());
        else applier.passed(event.getTsNs());
        return event.getTsNs();
    }

    private void maintain() {
        try {
            desiredStateLoaded.await();
            for (int tick = 1; !isClosed; tick++) {
                ticker.sleep(TICK_INTERVAL);
                applier.retryDue();
                if (tick % TICKS_PER_SAVE == 0) save();
                if (tick % TICKS_PER_REPORT == 0) LOG.info("{}", status());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Persists progress. Failed paths are stored before the offset, because the offset has already moved past them.
     *
     * @return false if the write failed
     */
    private synchronized boolean save() {
        Progress progress = applier.progress();
        try {
            if (progress.failedVersion() != savedFailures) offsets.setFailed(progress.failed());
            savedFailures = progress.failedVersion();
            if (progress.offsetNanos() != savedOffset) offsets.setOffset(progress.offsetNanos());
            savedOffset = progress.offsetNanos();
            target.passed(progress.earliestNanos());
            return true;
        } catch (IOException e) {
            LOG.warn("{}: failed to store the offset, will retry: {}", options.name(), e.getMessage());
            return false;
        }
    }

    /** Stops the follower and stores the offset. In-flight changes are interrupted and replayed on the next start. */
    @Override
    public void close() {
        isClosed = true;
        ChangeStream open = stream;
        if (open != null) open.close();
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(10, TimeUnit.SECONDS))
                LOG.warn("{}: some changes are still being applied", options.name());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        save();
    }
}
