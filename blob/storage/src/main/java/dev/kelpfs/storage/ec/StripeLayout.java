package dev.kelpfs.storage.ec;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps data file offsets to data shards. The file is split into rows of one block per data shard: as many rows of large
 * blocks as fit, then rows of small blocks, the last of which is zero-padded. Immutable.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shard layout.
 *
 * @param datBytes length of the data file, including padding
 * @param largeRows number of leading rows with large blocks
 */
public record StripeLayout(int dataShards, long datBytes, long largeRows, BlockSizes blocks) {
    /** Block sizes in bytes. Tests use smaller sizes than the real format. */
    public record BlockSizes(long large, long small) {
        public static final BlockSizes FORMAT = new BlockSizes(1L << 30, 1L << 20);

        public BlockSizes {
            if (small < 1 || large < small)
                throw new IllegalArgumentException("invalid block sizes: " + large + " and " + small + " bytes");
        }
    }

    /** A byte range in one data shard. */
    public record Range(int shard, long offset, long bytes) {}

    public StripeLayout {
        if (dataShards < 1 || datBytes < 0 || largeRows < 0)
            throw new IllegalArgumentException("invalid stripe layout for " + datBytes + " bytes");
    }

    /** Returns the layout for a data file of this length. */
    public static StripeLayout ofDataFile(int dataShards, long datBytes, BlockSizes blocks) {
        return new StripeLayout(dataShards, datBytes, datBytes / (blocks.large * dataShards), blocks);
    }

    /**
     * Infers the layout from the shard length when the data file's length is unknown. The result is wrong if the file
     * ended exactly at the end of a large-block row, which cannot be distinguished from a layout that ends in small
     * blocks.
     */
    public static StripeLayout ofShards(int dataShards, long shardBytes, BlockSizes blocks) {
        return new StripeLayout(
                dataShards, shardBytes * dataShards, Math.max(0, shardBytes - 1) / blocks.large, blocks);
    }

    /** Returns the length of each shard. */
    public long shardBytes() {
        long rest = datBytes - largeRows * blocks.large * dataShards;
        long smallRow = blocks.small * dataShards;
        return largeRows * blocks.large + Math.ceilDiv(rest, smallRow) * blocks.small;
    }

    /** Returns the shard ranges that make up a range of the data file, in order. */
    public List<Range> ranges(long offset, long bytes) {
        if (offset < 0 || bytes < 0)
            throw new IllegalArgumentException("invalid range: " + bytes + " bytes at offset " + offset);
        List<Range> ranges = new ArrayList<>(2);
        for (long at = offset; at < offset + bytes; ) {
            Range piece = rangeAt(at, offset + bytes - at);
            ranges.add(piece);
            at += piece.bytes;
        }
        return ranges;
    }

    /** Returns the range from a data file offset to the end of its block. */
    private Range rangeAt(long offset, long maxBytes) {
        long largeBytes = largeRows * blocks.large * dataShards;
        boolean large = offset < largeBytes;
        long block = large ? blocks.large : blocks.small;
        long inPart = large ? offset : offset - largeBytes;
        long number = inPart / block;
        long inBlock = inPart % block;
        long inShard = (large ? 0 : largeRows * blocks.large) + number / dataShards * block + inBlock;
        return new Range((int) (number % dataShards), inShard, Math.min(maxBytes, block - inBlock));
    }

    /**
     * Returns the number of bytes from a shard offset to the end of its block. This range never crosses a stripe row
     * boundary.
     */
    public long bytesToBlockEnd(long inShard) {
        long largeInShard = largeRows * blocks.large;
        return inShard < largeInShard
                ? blocks.large - inShard % blocks.large
                : blocks.small - (inShard - largeInShard) % blocks.small;
    }

    /** Maps an offset in a data shard to the offset in the padded data file. */
    public long datOffset(int shard, long inShard) {
        long largeInShard = largeRows * blocks.large;
        boolean large = inShard < largeInShard;
        long block = large ? blocks.large : blocks.small;
        long inPart = large ? inShard : inShard - largeInShard;
        long row = inPart / block;
        return (large ? 0 : largeInShard * dataShards) + (row * dataShards + shard) * block + inPart % block;
    }
}
