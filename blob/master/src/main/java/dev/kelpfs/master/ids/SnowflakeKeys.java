package dev.kelpfs.master.ids;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keys that encode a timestamp and the allocating node, for clusters whose files may later be merged:
 *
 * <pre>
 *  63  62 .. 22                                     21 .. 12   11 .. 0
 *   0  milliseconds since 2010-11-04T01:42:54.657Z  node       step
 * </pre>
 *
 * <p>Keys are unique within a cluster regardless of clocks and node ids, because each second's keys are reserved in the
 * replicated state before use. If the clock moves backwards, keys do not repeat; their timestamps just run ahead. The
 * node id distinguishes clusters. A run of more than {@value #STEPS} consecutive keys overflows into the next node's
 * range.
 *
 * <p>Source: docs/protocol/master.md, File keys.
 */
public record SnowflakeKeys(int node, InstantSource clock) implements Numbering {
    /** Maximum node id. A configured value of 0 selects a hash of the master's name. */
    public static final int MAX_NODE = 1023;

    private static final long EPOCH_MILLIS = 1_288_834_974_657L;
    private static final int MILLIS_SHIFT = 22;
    private static final int NODE_SHIFT = 12;
    private static final int STEPS = 1 << NODE_SHIFT;
    private static final long WITHIN_MILLI = (1L << MILLIS_SHIFT) - 1;
    private static final long BLOCK_MILLIS = 1000;
    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    public SnowflakeKeys {
        if (node < 0 || node > MAX_NODE) {
            throw new IllegalArgumentException("snowflake node id must be between 0 and " + MAX_NODE + ", got " + node);
        }
    }

    /**
     * Creates the numbering scheme for a master.
     *
     * @param configured the configured node id, or 0 to derive it from an FNV-1a hash of the master's name, which is
     *     not guaranteed to be unique
     */
    public static SnowflakeKeys of(int configured, String master, InstantSource clock) {
        if (configured != 0) return new SnowflakeKeys(configured, clock);
        int hash = FNV_OFFSET;
        for (byte each : master.getBytes(StandardCharsets.UTF_8)) hash = (hash ^ (each & 0xff)) * FNV_PRIME;
        return new SnowflakeKeys(hash & MAX_NODE, clock);
    }

    @Override
    public long blockKeys() {
        return BLOCK_MILLIS << MILLIS_SHIFT;
    }

    @Override
    public long floor(long mark) {
        return Math.max(mark, now() - 1);
    }

    /** Returns the smallest key of the current millisecond. */
    private long now() {
        return Math.max(0, clock.instant().toEpochMilli() - EPOCH_MILLIS) << MILLIS_SHIFT;
    }

    /**
     * Returns the smallest key at or above {@code free} that has this node id and is followed by enough sequence
     * numbers for {@code count} keys.
     */
    private long nextWithNode(long free, long count) {
        long firstOfMilli = (free & ~WITHIN_MILLI) | (long) node << NODE_SHIFT;
        if (free <= firstOfMilli) return firstOfMilli;
        return free + count <= firstOfMilli + STEPS ? free : firstOfMilli + WITHIN_MILLI + 1;
    }

    @Override
    public Block block(long first, long last) {
        return new Window(first, last);
    }

    /** One second's worth of keys. The block expires when that second ends, even if keys remain. */
    private final class Window implements Block {
        private final AtomicLong free;
        private final long middle;
        private final long last;
        private final AtomicBoolean fetchRequested = new AtomicBoolean();

        Window(long first, long last) {
            this.free = new AtomicLong(first);
            this.middle = first + (last - first) / 2;
            this.last = last;
        }

        @Override
        public long take(long count) {
            while (true) {
                long before = free.get();
                long first = nextWithNode(Math.max(before, now()), count);
                if (first + count - 1 > last) return EXHAUSTED;
                if (free.compareAndSet(before, first + count)) return first;
            }
        }

        @Override
        public boolean mayAllocateUpTo(long key) {
            return free.get() <= Math.min(key, last);
        }

        @Override
        public boolean shouldFetchNext(long first, long count) {
            return first + count > middle && !fetchRequested.get() && fetchRequested.compareAndSet(false, true);
        }
    }
}
