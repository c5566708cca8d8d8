package dev.kelpfs.core;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The number of shards of an erasure-coded volume: {@code data} shards have its data, {@code parity} more are computed from them. Any
 * {@code data} shards are enough to restore the volume.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shards.
 */
public record ShardRatio(int data, int parity) {
    /** Shard numbers are bits of a 32-bit word in heartbeats. */
    public static final int MAX_SHARDS = 32;

    public static final ShardRatio DEFAULT = new ShardRatio(10, 4);

    private static final Pattern TEXT = Pattern.compile("([0-9]{1,2})\\+([0-9]{1,2})");

    public ShardRatio {
        if (!isPossible(data, parity)) {
            throw new IllegalArgumentException("data and parity shard counts must be positive and total at most " + MAX_SHARDS + ", got " + data + " and " + parity);
        }
    }

    /** Whether the ratio is valid. */
    public static boolean isPossible(int data, int parity) {
        return data > 0 && parity > 0 && data <= MAX_SHARDS && parity <= MAX_SHARDS - data;
    }

    /**
     * Parses a ratio for new encodings, as in {@code 10+4}. It has at most 14 shards: with so many a master reads a volume from its shards
     * while it does not know the ratio yet.
     *
     * @throws IllegalArgumentException if it is no such ratio
     */
    public static ShardRatio parse(String text) {
        Matcher numbers = TEXT.matcher(text);
        if (numbers.matches()) {
            ShardRatio ratio = new ShardRatio(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
            if (ratio.total() <= DEFAULT.total()) return ratio;
        }
        throw new IllegalArgumentException("ratio must be data+parity shard counts totaling at most " + DEFAULT.total() + ", such as 10+4, got \"" + text + "\"");
    }

    /** Number of all shards. */
    public int total() {
        return data + parity;
    }

    /** All shards, the lowest bit for shard 0. */
    public int allBits() {
        return (int) ((1L << total()) - 1);
    }

    /** The data shards, as in {@link #allBits}. */
    public int dataBits() {
        return (int) ((1L << data) - 1);
    }

    @Override
    public String toString() {
        return data + "+" + parity;
    }
}
