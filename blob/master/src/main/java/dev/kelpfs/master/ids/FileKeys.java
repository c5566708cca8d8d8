package dev.kelpfs.master.ids;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.FileId;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives out file keys from blocks that are reserved in the replicated state. The next block is reserved when half of the current
 * one is used. Safe for all threads; taking a key neither waits nor locks.
 *
 * <p>Invariant: every key that is given out is larger than every key that a heartbeat had shown by then. If a heartbeat shows a
 * key that is not given out yet, reserved or not, the blocks are discarded and the next ones begin far above it.
 */
public final class FileKeys {
    /** Most keys for one request: enough for any batch, too few to use up the keys by mistake. */
    public static final long MAX_COUNT = FileId.MAX_COUNT;

    private static final Logger LOG = LoggerFactory.getLogger(FileKeys.class);
    /** More keys than a server that has not connected yet can have stored since the state was lost. */
    private static final long JUMP_KEYS = 1L << 32;

    private static final Numbering.Block USED_UP = new SequentialKeys().block(1, 0);

    private final StateLog log;
    private final Numbering numbering;
    private final Runnable onRefill;
    private final long largestUsableKey;
    private final HighWaterMarkAdvance markAdvance;
    private final ReentrantLock lock = new ReentrantLock();
    /** Written under the lock. */
    private volatile Numbering.Block current = USED_UP;
    /** All keys up to this one are reserved, or are being skipped. Written under the lock. */
    private volatile long highWaterMark;

    // Guarded by lock.
    @GuardedBy("lock")
    private Numbering.@Nullable Block nextBlock;
    @GuardedBy("lock")
    private boolean fetching;
    @GuardedBy("lock")
    private boolean problemLogged;
    @GuardedBy("lock")
    private long generation;

    /**
     * @param numbering the order of the keys
     * @param largestUsableKey larger keys in heartbeats are ignored
     * @param onRefill called on a thread of the log when keys have been reserved; must be quick
     */
    public FileKeys(StateLog log, Numbering numbering, long largestUsableKey, Runnable onRefill) {
        this.log = log;
        this.numbering = numbering;
        this.largestUsableKey = largestUsableKey;
        this.onRefill = onRefill;
        this.highWaterMark = log.read(MasterState::highestKey);
        this.markAdvance = new HighWaterMarkAdvance("File keys", log, MasterState::highestKey,
                floor -> StateCommands.reserveKeys(JUMP_KEYS, floor));
    }

    /** Reserves the first block. */
    public void start() {
        fetch();
    }

    /**
     * Takes consecutive keys.
     *
     * @param count 1 to {@link #MAX_COUNT}
     * @return the first key; empty if none are reserved, in which case a block is requested
     */
    public OptionalLong take(long count) {
        if (count < 1 || count > MAX_COUNT) throw new IllegalArgumentException("key count must be between 1 and " + MAX_COUNT + ", got " + count);
        while (true) {
            Numbering.Block block = current;
            long first = block.take(count);
            if (first != Numbering.Block.USED_UP) {
                if (block.shouldFetchNext(first, count)) fetch();
                return OptionalLong.of(first);
            } else if (!switchBlock(block)) {
                return OptionalLong.empty();
            }
        }
    }

    /** Notes the largest key that a heartbeat showed. @param key unsigned; 0 for none */
    public void seen(long key) {
        if (key <= 0 || key > largestUsableKey) return;
        long floor;
        lock.lock();
        try {
            // The server may have all smaller keys, too. The mark can be far above a block that was reserved before keys were skipped.
            boolean mayRepeat = current.mayGiveOutUpTo(key) || (nextBlock != null && nextBlock.mayGiveOutUpTo(key));
            if (key <= highWaterMark && !mayRepeat) return;
            floor = Math.max(highWaterMark, key);
            LOG.warn("A volume server reported file key {}, which this master has not allocated: the master state" + " is older than the volumes, or the volumes belong to another cluster. New keys start {} above" + " {}", key, JUMP_KEYS, floor);
            highWaterMark = floor;
            generation++;
            current = USED_UP;
            nextBlock = null;
            fetching = false;
        } finally {
            lock.unlock();
        }
        skip(floor);
    }

    /**
     * Leaves out 2^32 keys, so that no new key is one that a server has and has not reported yet.
     *
     * @param floor the new keys are larger than this one
     */
    public void skip(long floor) {
        markAdvance.advanceAbove(floor);
        fetch();
    }

    /**
     * Waits until the highest reserved key in the replicated state is above all keys that heartbeats showed, so that the next leader does
     * not give them out either.
     *
     * @return false if that could not be committed now
     */
    public boolean awaitReportedKeysCommitted() throws InterruptedException {
        return markAdvance.awaitCommitted(highWaterMark);
    }

    /** Switches to the next block. */
    private boolean switchBlock(Numbering.Block used) {
        lock.lock();
        try {
            if (current != used) return true;
            Numbering.Block next = nextBlock;
            nextBlock = null;
            current = next == null ? USED_UP : next;
            if (next != null) return true;
        } finally {
            lock.unlock();
        }
        fetch();
        return false;
    }

    private void fetch() {
        long expectedGeneration;
        long floor;
        lock.lock();
        try {
            if (fetching || nextBlock != null) return;
            fetching = true;
            expectedGeneration = generation;
            floor = highWaterMark;
        } finally {
            lock.unlock();
        }
        log.propose(StateCommands.reserveKeys(numbering.blockKeys(), numbering.floor(floor))).whenComplete((applied, failed) -> {
            String problem = failed != null ? String.valueOf(failed.getMessage())
                    : applied instanceof ApplyResult.Refused(var reason) ? reason : "";
            blockReserved(expectedGeneration, applied, problem);
        });
    }

    private void blockReserved(long expectedGeneration, @Nullable ApplyResult applied, String problem) {
        lock.lock();
        try {
            // Every request retries while there are no keys, but one log line is enough.
            if (!problem.isEmpty() && !problemLogged) LOG.error("Failed to reserve file keys: {}", problem);
            problemLogged = !problem.isEmpty();
            if (expectedGeneration != generation) return;
            fetching = false;
            if (!(applied instanceof ApplyResult.KeysReserved(long first, long count))) return;
            long last = first + count - 1;
            Numbering.Block block = numbering.block(first, last);
            highWaterMark = Math.max(highWaterMark, last);
            if (current == USED_UP) current = block;
            else nextBlock = block;
        } finally {
            lock.unlock();
        }
        onRefill.run();
    }
}
