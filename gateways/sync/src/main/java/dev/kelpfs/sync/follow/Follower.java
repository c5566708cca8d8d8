package dev.kelpfs.sync.follow;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.ChangeApplier.Counts;
import dev.kelpfs.sync.follow.ChangeApplier.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running task that applies changes to a target until closed. Subclasses read the changes from their source.
 * Thread-safe.
 */
public abstract sealed class Follower implements AutoCloseable permits ChangeFollower, QueueFollower {
    private static final Logger LOG = LoggerFactory.getLogger(Follower.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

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

    final Options options;
    final ChangeTarget target;
    final OffsetStore offsets;
    final Ticker ticker;
    final WaitReason waitReason;
    final ChangeApplier applier;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private long savedFailures;

    Follower(
            Options options,
            FilerClient source,
            ChangeTarget target,
            OffsetStore offsets,
            long offsetNanos,
            Ticker ticker)
            throws IOException {
        this.options = options;
        this.target = target;
        this.offsets = offsets;
        this.ticker = ticker;
        this.waitReason = new WaitReason(options.name());
        this.applier = new ChangeApplier(
                options.name(),
                source,
                target,
                options.parallel(),
                offsetNanos,
                offsets.failed(),
                ticker,
                threads,
                waitReason);
    }

    /** Work that continues until its thread is interrupted. */
    interface Loop {
        void run() throws InterruptedException;
    }

    /** Runs a loop until this follower is closed. */
    final void launch(Loop loop) {
        threads.execute(() -> {
            try {
                loop.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Pauses or resumes replication. In-flight changes still run to completion. */
    public final void setPaused(boolean isPaused) {
        applier.setPaused(isPaused);
    }

    /** Retries the failed paths immediately instead of waiting out their backoff of up to five minutes. */
    public final void retryFailed() {
        applier.retryAll();
    }

    /** Stops retrying a failed path until it changes again. */
    public final void skip(String path) {
        applier.skip(path);
    }

    public abstract FollowerStatus status();

    /**
     * Waits until every change that the source had at the time of the call is applied or recorded as failed. The caller
     * bounds the wait by interrupting it.
     *
     * @return false if changes remain and cannot be applied now, because the follower is paused or a side is unavailable
     * @throws IOException if the source cannot be asked for its changes
     */
    public boolean catchUp() throws IOException, InterruptedException {
        return await(() -> status().pending() == 0);
    }

    /** A condition that may have to ask the source. */
    interface Condition {
        boolean holds() throws IOException;
    }

    final boolean await(Condition isCaughtUp) throws IOException, InterruptedException {
        while (!isCaughtUp.holds()) {
            if (applier.isPaused() || !waitReason.current().isEmpty()) return false;
            ticker.sleep(POLL_INTERVAL);
        }
        return true;
    }

    final FollowerStatus status(Counts counts, Duration lag, boolean isFirstCopy) {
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
                lag,
                isFirstCopy);
    }

    /** Stores what the next start needs to resume. */
    abstract void store() throws IOException;

    /** Stores the failed paths if they have changed, and returns the progress that they belong to. */
    final synchronized Progress storeFailures() throws IOException {
        Progress progress = applier.progress();
        if (progress.failedVersion() != savedFailures) offsets.setFailed(progress.failed());
        savedFailures = progress.failedVersion();
        return progress;
    }

    /** Like {@link #store}, but logs a failure and returns false. */
    final boolean save() {
        try {
            store();
            return true;
        } catch (IOException e) {
            LOG.warn("{}: failed to store the offset, will retry: {}", options.name(), e.getMessage());
            return false;
        }
    }

    /**
     * Stops the follower, stores its progress and closes the target. In-flight changes are interrupted and replayed on
     * the next start.
     */
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(10, TimeUnit.SECONDS))
                LOG.warn("{}: some changes are still being applied", options.name());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        save();
        target.close();
    }
}
