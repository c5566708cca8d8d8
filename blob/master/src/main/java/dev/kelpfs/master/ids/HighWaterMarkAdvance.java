package dev.kelpfs.master.ids;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances the high-water mark (the highest reserved id in the replicated state) past ids that this cluster did not
 * allocate. Thread-safe.
 */
final class HighWaterMarkAdvance {
    private static final Logger LOG = LoggerFactory.getLogger(HighWaterMarkAdvance.class);

    private final String ids;
    private final StateLog log;
    private final ToLongFunction<MasterState> committed;
    private final LongFunction<MasterCommand> command;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private CompletableFuture<ApplyResult> last = CompletableFuture.completedFuture(new ApplyResult.RegistryChanged());

    /**
     * Creates an instance for one id space.
     *
     * @param ids name of the id space, for logging
     * @param committed reads the committed mark
     * @param command builds the command that moves the mark well above a given id
     */
    HighWaterMarkAdvance(
            String ids, StateLog log, ToLongFunction<MasterState> committed, LongFunction<MasterCommand> command) {
        this.ids = ids;
        this.log = log;
        this.committed = committed;
        this.command = command;
    }

    /** Asynchronously advances the mark above {@code floor}. */
    void advanceAbove(long floor) {
        lock.lock();
        try {
            last = propose(floor);
        } finally {
            lock.unlock();
        }
    }

    private CompletableFuture<ApplyResult> propose(long floor) {
        CompletableFuture<ApplyResult> proposed = log.propose(command.apply(floor));
        proposed.whenComplete((applied, failed) -> {
            if (failed != null) LOG.error("{} could not be advanced past {}; retrying", ids, floor, failed);
        });
        return proposed;
    }

    /**
     * Waits until the committed mark is at least {@code mark}, retrying a failed attempt once.
     *
     * @return false if the retry also fails
     */
    boolean awaitCommitted(long mark) throws InterruptedException {
        if (log.read(committed::applyAsLong) >= mark) return true;
        CompletableFuture<ApplyResult> pending;
        lock.lock();
        try {
            if (last.isDone()) last = propose(mark);
            pending = last;
        } finally {
            lock.unlock();
        }
        try {
            pending.get();
        } catch (ExecutionException e) {
            return false;
        }
        return log.read(committed::applyAsLong) >= mark;
    }
}
