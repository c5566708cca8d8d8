package dev.kelpfs.repair.ec;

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
 * @param mayContinue false once the lock is lost; checked between steps
 * @param progress receives a message for each completed step
 * @param bytesPerSecond rate limit for each shard copy; 0 uses the receiving server's limit
 * @param cancellation cancels copying, encoding and rebuilding
 */
public record EcContext(
        RpcChannels channels, RandomGenerator random, Master master, BooleanSupplier mayGoOn, Pause pause, Consumer<String> progress,
        long bytesPerSecond, Cancellation cancellation) {
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
    private static final int LOOKS = 60;
    private static final int FIRST_PAUSE_MILLIS = 10;
    private static final int MAX_DOUBLINGS = 10;

    /** Creates a context without cancellation that uses the servers' own rate limits. */
    public EcContext(
            RpcChannels channels, RandomGenerator random, Master master, BooleanSupplier mayGoOn, Pause pause, Consumer<String> progress) {
        this(channels, random, master, mayGoOn, pause, progress, 0, new Cancellation());
    }

    /** Fetches the cluster state from the master. */
    public interface Master {
        EcCluster cluster() throws StepFailedException;
    }

    /** Sleeps for a given duration. */
    public interface Pause {
        void of(Duration time) throws InterruptedException;
    }

    /** Throws if the admin lock may have been lost. */
    void requireLock() throws StepFailedException {
        if (!mayGoOn.getAsBoolean()) throw new StepFailedException("admin lock lost; no further steps were started. Run the command again");
    }

    /**
     * Waits until the master reflects the new state. Clients locate files through the master, so old copies must not be
     * deleted before then.
     *
     * @param what completes the message "timed out waiting for the master to see ..."
     */
    EcCluster await(String what, Predicate<EcCluster> condition) throws StepFailedException, InterruptedException {
        for (int look = 0; look < LOOKS; look++) {
            EcCluster now = master.cluster();
            if (condition.test(now)) return now;
            Duration longer = Duration.ofMillis((long) FIRST_PAUSE_MILLIS << Math.min(look, MAX_DOUBLINGS));
            pause.of(longer.compareTo(MAX_PAUSE) < 0 ? longer : MAX_PAUSE);
        }
        throw new StepFailedException("timed out waiting for the master to see " + what + "; check the server logs");
    }
}
