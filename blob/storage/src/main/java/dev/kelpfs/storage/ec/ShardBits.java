package dev.kelpfs.storage.ec;

import java.util.Collection;

/** Operations on sets of shard numbers stored as int bit masks. Bit 0 represents shard 0, as in heartbeats. */
public final class ShardBits {
    private ShardBits() {}

    /** Returns the shard numbers in a set, in ascending order. */
    public static int[] numbers(int bits) {
        int[] numbers = new int[Integer.bitCount(bits)];
        int next = 0;
        for (int remaining = bits; remaining != 0; remaining &= remaining - 1)
            numbers[next++] = Integer.numberOfTrailingZeros(remaining);
        return numbers;
    }

    /** Returns the bit mask for the given shard numbers, each from 0 to 31. */
    public static int of(Collection<Integer> numbers) {
        int bits = 0;
        for (int number : numbers) bits |= 1 << number;
        return bits;
    }

    /** Returns the bit mask for shards 0 to {@code count - 1}. */
    public static int first(int count) {
        return count == Integer.SIZE ? -1 : (1 << count) - 1;
    }

    public static boolean has(int bits, int number) {
        return (bits >>> number & 1) != 0;
    }
}
