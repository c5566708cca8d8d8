package dev.kelpfs.storage.ec;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps offsets of a data file to the data shards. The file is split into rows of one block for each data shard: as many
 * rows of large blocks as fit, then rows of small ones, the last of which is padded with zeros. Pure.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Layout of shards.
 *
 * @param datBytes length of the data file, with padding
 * @param largeRows number of rows with large blocks, which come first
 */
public record StripeLayout(int dataShards, long datBytes, long largeRows, BlockSizes blocks) {
    /** Block sizes in bytes. Tests use smaller ones than the format. */
    public record BlockSizes(long large, long small) {
        public static final BlockSizes FORMAT = new BlockSizes(1L << 30, 1L << 20);

        public BlockSizes {
            if (small < 1 || large < small) throw new IllegalArgumentException("invalid block sizes: " + large + " and " + small + " bytes");
        }
    }

    /** A byte range of one data shard. */
    public record Range(int shard, long offset, long bytes) {}

    public StripeLayout {
        if (dataShards < 1 || datBytes < 0 || largeRows < 0) throw new IllegalArgumentException("invalid stripe layout for " + datBytes + " bytes");
    }

    /** The layout of a data file of this length. */
    public static StripeLayout ofDataFile(int dataShards, long datBytes, BlockSizes blocks) {
        return new StripeLayout(dataShards, datBytes, datBytes / (blocks.large * dataShards), blocks);
    }

    /**
     * The layout of shards whose data file had an unknown length. Wrong if the file ended exactly with a row of large
     * blocks, which cannot be distinguished from small ones.
     */
    public static StripeLayout ofShards(int dataShards, long shardBytes, BlockSizes blocks) {
        return new StripeLayout(dataShards, shardBytes * dataShards, Math.max(0, shardBytes - 1) / blocks.large, blocks);
    }

    /** Length of every shard. */
    public long shardBytes() {
        long rest = datBytes - largeRows * blocks.large * dataShards;
        long smallRow = blocks.small * dataShards;
        return largeRows * blocks.large + Math.ceilDiv(rest, smallRow) * blocks.small;
    }

    /** The ranges of shards for a range of the data file, in order. */
    public List<Range> ranges(long offset, long bytes) {
        if (offset < 0 || bytes < 0) throw new IllegalArgumentException("invalid range: " + bytes + " bytes at offset " + offset);
        List<Range> ranges = new ArrayList<>(2);
        for (long at = offset; at < offset + bytes; ) {
            Range piece = from(at, offset + bytes - at);
            ranges.add(piece);
            at += piece.bytes;
        }
        return ranges;
    }

    /** The range from an offset of the data file to the end of its block. */
    private Range from(long offset, long most) {
        long largeBytes = largeRows * blocks.large * dataShards;
        boolean large = offset < largeBytes;
        long block = large ? blocks.large : blocks.small;
        long inPart = large ? offset : offset - largeBytes;
        long number = inPart / block;
        long inBlock = inPart % block;
        long inShard = (large ? 0 : largeRows * blocks.large) + number / dataShards * block + inBlock;
        return new Range((int) (number % dataShards), inShard, Math.min(most, block - inBlock));
    }

    /** Number of bytes from an offset of a shard to the end of its block; up to there, all shards are in the same row. */
    public long bytesToBlockEnd(long inShard) {
        long largeInShard = largeRows * blocks.large;
        return inShard < largeInShard ? blocks.large - inShard % blocks.large : blocks.small - (inShard - largeInShard) % blocks.small;
    }

    /** The offset in the padded data file for an offset in a data shard. */
    public long datOffset(int shard, long inShard) {
        long largeInShard = largeRows * blocks.large;
        boolean large = inShard < largeInShard;
        long block = large ? blocks.large : blocks.small;
        long inPart = large ? inShard : inShard - largeInShard;
        long row = inPart / block;
        return (large ? 0 : largeInShard * dataShards) + (row * dataShards + shard) * block + inPart % block;
    }
}
