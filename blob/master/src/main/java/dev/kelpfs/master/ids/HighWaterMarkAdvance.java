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
 * Raises the highest reserved id in the replicated state, the high-water mark, above ids that this cluster did not give out. Safe for
 * all threads.
 */
final class HighWaterMarkAdvance {
    private static final Logger LOG = LoggerFactory.getLogger(HighWaterMarkAdvance.class);

    private final String ids;
    private final StateLog log;
    private final ToLongFunction<MasterState> committed;
    private final LongFunction<MasterCommand> command;
    private final ReentrantLock lock = new ReentrantLock();
    /** Guarded by {@link #lock}. */
    @GuardedBy("lock")
    private CompletableFuture<ApplyResult> last = CompletableFuture.completedFuture(new ApplyResult.RegistryChanged());

    /**
     * @param ids the kind of ids, for the log
     * @param committed reads the committed mark
     * @param command creates the command that moves the mark well above a given id
     */
    HighWaterMarkAdvance(String ids, StateLog log, ToLongFunction<MasterState> committed, LongFunction<MasterCommand> command) {
        this.ids = ids;
        this.log = log;
        this.committed = committed;
        this.command = command;
    }

    /** Starts to move the mark above {@code floor}. Does not wait. */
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

    /** Waits until the committed mark is at least {@code mark}. Retries a failed attempt once. @return false if that fails too */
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
        } catch (ExecutionException logged) {
            return false;
        }
        return log.read(committed::applyAsLong) >= mark;
    }
}
