package dev.kelpfs.master.ids;

import java.util.concurrent.atomic.AtomicLong;

/** Numbering scheme that allocates consecutive keys, starting at 1. */
public record SequentialKeys() implements Numbering {
    private static final long BLOCK_KEYS = 100_000;

    @Override
    public long blockKeys() {
        return BLOCK_KEYS;
    }

    @Override
    public long floor(long mark) {
        return mark;
    }

    @Override
    public Block block(long first, long last) {
        return new Range(new AtomicLong(first), first + (last - first) / 2, last);
    }

    private record Range(AtomicLong next, long middle, long last) implements Block {
        @Override
        public long take(long count) {
            long first = next.getAndAdd(count);
            return first + count - 1 <= last ? first : EXHAUSTED;
        }

        @Override
        public boolean mayAllocateUpTo(long key) {
            return next.get() <= Math.min(key, last);
        }

        @Override
        public boolean shouldFetchNext(long first, long count) {
            return first <= middle && first + count - 1 >= middle;
        }
    }
}
