package dev.kelpfs.sync.follow;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Applies changes from a message queue to a target. Changes are acknowledged in batches, once the whole batch is
 * applied or recorded as failed, so a restart may replay one batch. Thread-safe.
 */
public final class QueueFollower extends Follower {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    /** Estimated size of a change, charged against the applier's memory budget. */
    private static final int BYTES_PER_CHANGE = 16 << 10;

    private final ChangeQueue queue;

    private QueueFollower(
            Options options,
            ChangeQueue queue,
            FilerClient source,
            ChangeTarget target,
            OffsetStore failures,
            Ticker ticker)
            throws IOException {
        super(options, source, target, failures, 0, ticker);
        this.queue = queue;
    }

    /**
     * Starts following after the last acknowledged change.
     *
     * @param queue the queue to consume; the caller closes it after the follower
     * @param source the filer that published the changes; the caller closes it after the follower
     * @param failures store for the failed paths
     */
    public static QueueFollower start(
            Options options,
            ChangeQueue queue,
            FilerClient source,
            ChangeTarget target,
            OffsetStore failures,
            Ticker ticker)
            throws IOException {
        QueueFollower follower = new QueueFollower(options, queue, source, target, failures, ticker);
        follower.launch(follower::follow);
        follower.launch(follower::retry);
        return follower;
    }

    private void follow() throws InterruptedException {
        while (true) {
            try {
                List<Change> changes = queue.next();
                waitReason.recovered("source");
                for (Change change : changes) {
                    Optional<Change> relevant = options.scope().restrict(change).filter(target::wants);
                    if (relevant.isPresent()) applier.take(relevant.get(), BYTES_PER_CHANGE);
                }
                applier.awaitAll();
                store();
                if (!changes.isEmpty()) queue.acknowledge();
            } catch (IOException failure) {
                if (Thread.interrupted()) throw new InterruptedException();
                waitReason.waitsFor("source", failure);
                ticker.sleep(RETRY_DELAY);
            }
        }
    }

    private void retry() throws InterruptedException {
        while (true) {
            ticker.sleep(RETRY_DELAY);
            applier.retryDue();
        }
    }

    @Override
    void store() throws IOException {
        storeFailures();
    }

    /** Returns the status. The lag is always zero, because the queue does not report it. */
    @Override
    public FollowerStatus status() {
        return status(applier.counts(), Duration.ZERO, false);
    }
}
