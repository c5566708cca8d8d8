package dev.kelpfs.repair.ec;

import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.step.Cancellation;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.RpcChannels;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Dependencies for operations on erasure-coded volumes. Thread-safe if its components are.
 *
 * @param master returns the current cluster state
 * @param mayContinue returns false once the admin lock is lost; checked between steps
 * @param progress receives a message for each completed step
 * @param bytesPerSecond rate limit for each shard copy; 0 uses the receiving server's limit
 * @param cancellation cancels copying, encoding and rebuilding
 */
public record EcContext(
        RpcChannels channels,
        RandomGenerator random,
        Master master,
        BooleanSupplier mayContinue,
        Ticker ticker,
        Consumer<String> progress,
        long bytesPerSecond,
        Cancellation cancellation) {
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofMillis(10), Duration.ofSeconds(1));
    private static final int MAX_POLLS = 60;

    /** Creates a context without cancellation that uses the servers' own rate limits. */
    public EcContext(
            RpcChannels channels,
            RandomGenerator random,
            Master master,
            BooleanSupplier mayContinue,
            Ticker ticker,
            Consumer<String> progress) {
        this(channels, random, master, mayContinue, ticker, progress, 0, new Cancellation());
    }

    /** Fetches the cluster state from the master. */
    public interface Master {
        ClusterView cluster() throws StepFailedException;
    }

    /** Throws if the admin lock may have been lost. */
    void requireLock() throws StepFailedException {
        if (!mayContinue.getAsBoolean())
            throw new StepFailedException("admin lock lost; no further steps were started. Run the command again");
    }

    /**
     * Polls the master until its topology satisfies the condition. Clients locate files through the master, so old
     * copies must not be deleted before then.
     *
     * @param what completes the message "timed out waiting for the master to see ..."
     */
    ClusterView await(String what, Predicate<ClusterView> condition) throws StepFailedException, InterruptedException {
        for (int attempt = 0; attempt < MAX_POLLS; attempt++) {
            ClusterView now = master.cluster();
            if (condition.test(now)) return now;
            ticker.sleep(BACKOFF.after(attempt + 1));
        }
        throw new StepFailedException("timed out waiting for the master to see " + what + "; check the server logs");
    }
}
