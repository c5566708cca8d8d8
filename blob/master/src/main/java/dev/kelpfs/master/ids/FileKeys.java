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
 * Allocates file keys from blocks reserved in the replicated state. The next block is prefetched when the current one
 * is half used. Thread-safe; taking a key is non-blocking and lock-free.
 *
 * <p>Invariant: every newly allocated key is greater than every key reported in a heartbeat so far. If a heartbeat
 * reports a key that this master has not allocated yet, the reserved blocks are discarded and allocation resumes far
 * above that key.
 */
public final class FileKeys {
    /** Maximum number of keys per request: enough for any batch, but too few to exhaust the key space by accident. */
    public static final long MAX_COUNT = FileId.MAX_COUNT;

    private static final Logger LOG = LoggerFactory.getLogger(FileKeys.class);
    /**
     * Number of keys to skip after a state loss. Exceeds any number of keys that a still-disconnected server could have
     * stored since then.
     */
    private static final long JUMP_KEYS = 1L << 32;

    private static final Numbering.Block EXHAUSTED = new SequentialKeys().block(1, 0);

    private final StateLog log;
    private final Numbering numbering;
    private final Runnable onRefill;
    private final long largestUsableKey;
    private final HighWaterMarkAdvance markAdvance;
    private final ReentrantLock lock = new ReentrantLock();
    /** Written only while holding {@code lock}. */
    private volatile Numbering.Block current = EXHAUSTED;
    /** The highest key reserved or seen in a heartbeat. Written only while holding {@code lock}. */
    private volatile long highWaterMark;

    @GuardedBy("lock")
    private Numbering.@Nullable Block nextBlock;

    @GuardedBy("lock")
    private boolean fetching;

    @GuardedBy("lock")
    private boolean problemLogged;

    @GuardedBy("lock")
    private long generation;

    /**
     * Creates the allocator.
     *
     * @param numbering the key numbering scheme
     * @param largestUsableKey larger keys in heartbeats are ignored
     * @param onRefill called on a log thread after keys have been reserved; must return quickly
     */
    public FileKeys(StateLog log, Numbering numbering, long largestUsableKey, Runnable onRefill) {
        this.log = log;
        this.numbering = numbering;
        this.largestUsableKey = largestUsableKey;
        this.onRefill = onRefill;
        this.highWaterMark = log.read(MasterState::highestKey);
        this.markAdvance = new HighWaterMarkAdvance(
                "File keys", log, MasterState::highestKey, floor -> StateCommands.reserveKeys(JUMP_KEYS, floor));
    }

    /** Reserves the first block. */
    public void start() {
        fetch();
    }

    /**
     * Allocates consecutive keys.
     *
     * @param count 1 to {@link #MAX_COUNT}
     * @return the first key, or empty if no reserved keys remain, in which case a new block is requested
     */
    public OptionalLong take(long count) {
        if (count < 1 || count > MAX_COUNT)
            throw new IllegalArgumentException("key count must be between 1 and " + MAX_COUNT + ", got " + count);
        while (true) {
            Numbering.Block block = current;
            long first = block.take(count);
            if (first != Numbering.Block.EXHAUSTED) {
                if (block.shouldFetchNext(first, count)) fetch();
                return OptionalLong.of(first);
            } else if (!switchBlock(block)) {
                return OptionalLong.empty();
            }
        }
    }

    /**
     * Records the largest key reported in a heartbeat.
     *
     * @param key unsigned; 0 for none
     */
    public void observe(long key) {
        if (key <= 0 || key > largestUsableKey) return;
        long floor;
        lock.lock();
        try {
            // The server may also hold any smaller key, so check the blocks too: after a skip, they can be far below
            // the high-water mark.
            boolean mayCollide = current.mayAllocateUpTo(key) || (nextBlock != null && nextBlock.mayAllocateUpTo(key));
            if (key <= highWaterMark && !mayCollide) return;
            floor = Math.max(highWaterMark, key);
            LOG.warn(
                    "A volume server reported file key {}, which this master has not allocated: the master state"
                            + " is older than the volumes, or the volumes belong to another cluster. Skipping {} keys"
                            + " past {} to avoid collisions",
                    key,
                    JUMP_KEYS,
                    floor);
            highWaterMark = floor;
            generation++;
            current = EXHAUSTED;
            nextBlock = null;
            fetching = false;
        } finally {
            lock.unlock();
        }
        skip(floor);
    }

    /**
     * Skips 2^32 keys so that new keys cannot collide with keys that a server holds but has not reported yet.
     *
     * @param floor exclusive lower bound for new keys
     */
    public void skip(long floor) {
        markAdvance.advanceAbove(floor);
        fetch();
    }

    /**
     * Waits until the committed high-water mark is above all keys reported in heartbeats, so that the next leader
     * cannot allocate them either.
     *
     * @return false if the mark could not be committed
     */
    public boolean awaitReportedKeysCommitted() throws InterruptedException {
        return markAdvance.awaitCommitted(highWaterMark);
    }

    /**
     * Switches to the prefetched block.
     *
     * @return false if no block is available yet, in which case a fetch is started
     */
    private boolean switchBlock(Numbering.Block used) {
        lock.lock();
        try {
            if (current != used) return true;
            Numbering.Block next = nextBlock;
            nextBlock = null;
            current = next == null ? EXHAUSTED : next;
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
        log.propose(StateCommands.reserveKeys(numbering.blockKeys(), numbering.floor(floor)))
                .whenComplete((applied, failed) -> {
                    String problem = failed != null
                            ? String.valueOf(failed.getMessage())
                            : applied instanceof ApplyResult.Rejected(var reason) ? reason : "";
                    blockReserved(expectedGeneration, applied, problem);
                });
    }

    private void blockReserved(long expectedGeneration, @Nullable ApplyResult applied, String problem) {
        lock.lock();
        try {
            // Every request retries while keys are exhausted; log only once.
            if (!problem.isEmpty() && !problemLogged) LOG.error("Failed to reserve file keys: {}", problem);
            problemLogged = !problem.isEmpty();
            if (expectedGeneration != generation) return;
            fetching = false;
            if (!(applied instanceof ApplyResult.KeysReserved(long first, long count))) return;
            long last = first + count - 1;
            Numbering.Block block = numbering.block(first, last);
            highWaterMark = Math.max(highWaterMark, last);
            if (current == EXHAUSTED) current = block;
            else nextBlock = block;
        } finally {
            lock.unlock();
        }
        onRefill.run();
    }
}
