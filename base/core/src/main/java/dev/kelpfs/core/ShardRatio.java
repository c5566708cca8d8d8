package dev.kelpfs.core;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The shard counts of an erasure-coded volume: {@code data} shards hold the data, and {@code parity} shards are
 * computed from them. Any {@code data} shards suffice to reconstruct the volume.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shards.
 */
public record ShardRatio(int data, int parity) {
    /** Maximum number of shards; heartbeats encode shard ids as bits of a 32-bit word. */
    public static final int MAX_SHARDS = 32;

    public static final ShardRatio DEFAULT = new ShardRatio(10, 4);

    private static final Pattern TEXT = Pattern.compile("([0-9]{1,2})\\+([0-9]{1,2})");

    public ShardRatio {
        if (!isValid(data, parity)) {
            throw new IllegalArgumentException("data and parity shard counts must be positive and total at most "
                    + MAX_SHARDS + ", got " + data + " and " + parity);
        }
    }

    /** Returns whether the ratio is valid. */
    public static boolean isValid(int data, int parity) {
        return data > 0 && parity > 0 && data <= MAX_SHARDS && parity <= MAX_SHARDS - data;
    }

    /**
     * Parses the ratio to use for newly encoded volumes, such as {@code 10+4}. The total is limited to 14 shards,
     * because a master assumes that count until it learns a volume's actual ratio.
     *
     * @throws IllegalArgumentException if the text is not a valid ratio
     */
    public static ShardRatio parse(String text) {
        Matcher numbers = TEXT.matcher(text);
        if (numbers.matches()) {
            ShardRatio ratio = new ShardRatio(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
            if (ratio.total() <= DEFAULT.total()) return ratio;
        }
        throw new IllegalArgumentException("ratio must be data+parity shard counts totaling at most " + DEFAULT.total()
                + ", such as 10+4, got \"" + text + "\"");
    }

    /** Returns the total number of shards. */
    public int total() {
        return data + parity;
    }

    /** Returns a bitmask of all shards, with shard 0 in the lowest bit. */
    public int allBits() {
        return (int) ((1L << total()) - 1);
    }

    /** Returns a bitmask of the data shards, laid out as in {@link #allBits}. */
    public int dataBits() {
        return (int) ((1L << data) - 1);
    }

    @Override
    public String toString() {
        return data + "+" + parity;
    }
}
