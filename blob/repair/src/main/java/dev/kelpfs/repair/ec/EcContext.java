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
 * The dependencies of operations on erasure-coded volumes. Thread-safe if its parts are.
 *
 * @param master returns the current state of the cluster
 * @param mayGoOn false after the lock was lost; called between two steps
 * @param progress receives each completed step
 * @param bytesPerSecond most that a server receives of each copy of shards; 0 for the limit of that server
 * @param cancellation breaks off the copying, encoding and rebuilding
 */
public record EcContext(
        RpcChannels channels, RandomGenerator random, Master master, BooleanSupplier mayGoOn, Pause pause, Consumer<String> progress,
        long bytesPerSecond, Cancellation cancellation) {
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
    private static final int LOOKS = 60;
    private static final int FIRST_PAUSE_MILLIS = 10;
    private static final int MAX_DOUBLINGS = 10;

    /** One that nobody cancels, at the speed that servers allow. */
    public EcContext(
            RpcChannels channels, RandomGenerator random, Master master, BooleanSupplier mayGoOn, Pause pause, Consumer<String> progress) {
        this(channels, random, master, mayGoOn, pause, progress, 0, new Cancellation());
    }

    /** Returns the state of the cluster from the master. */
    public interface Master {
        EcCluster cluster() throws StepFailedException;
    }

    /** Waits. */
    public interface Pause {
        void of(Duration time) throws InterruptedException;
    }

    /** Throws if the admin lock may have been lost. */
    void requireLock() throws StepFailedException {
        if (!mayGoOn.getAsBoolean()) throw new StepFailedException("admin lock lost; no further steps were started. Run the command again");
    }

    /**
     * Waits until the master knows the new state. Clients find files through the master, so old copies must not be deleted before.
     *
     * @param what for the message, as in "the master does not know ..."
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
