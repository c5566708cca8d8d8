package dev.kelpfs.sync.follow;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.ChangeApplier.Counts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies changes from a message queue to a target. Changes are acknowledged in batches, once the whole batch is
 * applied or recorded as failed, so a restart may replay one batch. Thread-safe.
 */
public final class QueueFollower implements Follower, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QueueFollower.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    /** Estimated size of a change, charged against the applier's memory budget. */
    private static final int BYTES_PER_CHANGE = 16 << 10;

    private final ChangeQueue queue;
    private final ChangeTarget target;
    private final String targetName;
    private final Scope scope;
    private final OffsetStore failures;
    private final Ticker ticker;
    private final WaitReason waitReason;
    private final ChangeApplier applier;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private long savedFailures;

    private QueueFollower(
            ChangeQueue queue,
            FilerClient source,
            ChangeTarget target,
            String targetName,
            Scope scope,
            OffsetStore failures,
            int parallel,
            Ticker ticker)
            throws IOException {
        this.queue = queue;
        this.target = target;
        this.targetName = targetName;
        this.scope = scope;
        this.failures = failures;
        this.ticker = ticker;
        String name = queue.name() + " -> " + targetName;
        this.waitReason = new WaitReason(name);
        this.applier =
                new ChangeApplier(name, source, target, parallel, 0, failures.failed(), ticker, threads, waitReason);
    }

    /**
     * Starts following after the last acknowledged change.
     *
     * @param queue the queue to consume; the caller closes it after the follower
     * @param source the filer that published the changes; the caller closes it after the follower
     * @param targetName display name of the target
     * @param failures store for the failed paths
     * @param parallel number of changes applied concurrently
     */
    public static QueueFollower start(
            ChangeQueue queue,
            FilerClient source,
            ChangeTarget target,
            String targetName,
            Scope scope,
            OffsetStore failures,
            int parallel,
            Ticker ticker)
            throws IOException {
        QueueFollower follower =
                new QueueFollower(queue, source, target, targetName, scope, failures, parallel, ticker);
        follower.threads.execute(follower::follow);
        follower.threads.execute(follower::retry);
        return follower;
    }

    private void follow() {
        try {
            while (true) {
                try {
                    List<Change> changes = queue.next();
                    waitReason.recovered("source");
                    for (Change change : changes) {
                        Optional<Change> relevant = scope.restrict(change).filter(target::wants);
                        if (relevant.isPresent()) applier.take(relevant.get(), BYTES_PER_CHANGE);
                    }
                    applier.awaitAll();
                    save();
                    if (!changes.isEmpty()) queue.acknowledge();
                } catch (IOException failure) {
                    if (Thread.interrupted()) throw new InterruptedException();
                    waitReason.waitsFor("source", failure);
                    ticker.sleep(RETRY_DELAY);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void retry() {
        try {
            while (true) {
                ticker.sleep(RETRY_DELAY);
                applier.retryDue();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void save() throws IOException {
        ChangeApplier.Progress progress = applier.progress();
        if (progress.failedVersion() == savedFailures) return;
        ByteString failed = progress.failed();
        failures.setFailed(failed);
        savedFailures = progress.failedVersion();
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

    /** Returns the status. The lag is always zero, because the queue does not report it. */
    @Override
    public FollowerStatus status() {
        Counts counts = applier.counts();
        return new FollowerStatus(
                queue.name(),
                targetName,
                "filer.replicate",
                scope.directory(),
                waitReason.current(),
                applier.isPaused(),
                counts.applied(),
                counts.pending(),
                counts.failed(),
                counts.examples(),
                counts.offsetNanos(),
                Duration.ZERO,
                false);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(10, TimeUnit.SECONDS))
                LOG.warn("some changes from {} are still being applied", queue.name());
            save();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException failure) {
            LOG.warn("failed to store the failed paths: {}", failure.getMessage());
        }
    }
}
