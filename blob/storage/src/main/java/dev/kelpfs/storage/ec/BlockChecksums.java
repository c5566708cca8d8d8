package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Computes the CRC-32C of each block of a shard from sequential input. Not thread-safe. */
final class BlockChecksums {
    private static final int WINDOW_BYTES = 64 << 10;

    private final int blockBytes;
    private final int[] checksums;
    private final CRC32C crc = new CRC32C();
    private long seen;

    /**
     * Creates an accumulator.
     *
     * @param bytes the length of the shard
     */
    BlockChecksums(long bytes, int blockBytes) {
        this.blockBytes = blockBytes;
        this.checksums = new int[Math.toIntExact(Math.ceilDiv(bytes, blockBytes))];
    }

    /** Computes the checksums of a whole file. */
    static int[] of(DiskFile file, int blockBytes) throws IOException {
        BlockChecksums sums = new BlockChecksums(file.size(), blockBytes);
        ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES);
        for (long at = 0; at < file.size(); at += window.position()) {
            if (file.read(window.clear(), at) < 0) break;
            sums.add(window.array(), window.position());
        }
        return sums.all();
    }

    /** Feeds the next bytes of the shard into the checksums. */
    void add(byte[] source, int bytes) {
        for (int from = 0; from < bytes; ) {
            int inBlock = (int) (seen % blockBytes);
            int count = Math.min(bytes - from, blockBytes - inBlock);
            crc.update(source, from, count);
            checksums[(int) (seen / blockBytes)] = (int) crc.getValue();
            if (inBlock + count == blockBytes) crc.reset();
            seen += count;
            from += count;
        }
    }

    /** Returns the checksums of all blocks. Call after all bytes have been added. */
    int[] all() {
        return checksums;
    }
}
