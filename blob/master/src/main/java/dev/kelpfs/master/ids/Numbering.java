package dev.kelpfs.master.ids;

/**
 * A numbering scheme for file keys, which defines their order and the reservation block size. Source:
 * docs/protocol/master.md, File keys.
 */
public sealed interface Numbering permits SequentialKeys, SnowflakeKeys {
    /** Returns the number of keys per block. */
    long blockKeys();

    /**
     * Returns the exclusive lower bound for the next block.
     *
     * @param mark the high-water mark of all reserved keys
     */
    long floor(long mark);

    /**
     * Creates a block.
     *
     * @param first the first reserved key
     * @param last the last reserved key
     */
    Block block(long first, long last);

    /** A block of reserved keys. Thread-safe. */
    interface Block {
        /** Sentinel returned when too few consecutive keys remain; never a valid key. */
        long EXHAUSTED = -1;

        /**
         * Allocates consecutive keys.
         *
         * @return the first key, or {@link #EXHAUSTED}
         */
        long take(long count);

        /** Returns whether the block may still allocate this key or a smaller one. */
        boolean mayAllocateUpTo(long key);

        /**
         * Returns whether taking these keys should trigger a prefetch of the next block. True at least once per block,
         * and rarely more than once.
         */
        boolean shouldFetchNext(long first, long count);
    }
}
