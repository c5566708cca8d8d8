package dev.kelpfs.namespace.store.leveldb;

import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Reads file ranges and computes their checksums. */
final class CheckedBytes {
    private static final int ROTATION = 15;
    private static final int ADDEND = 0xa282ead8;

    private CheckedBytes() {}

    /** Fills a buffer from its current position, stopping at end of file. */
    static void fill(ByteBuffer target, DiskFile file, long from) throws IOException {
        long begin = from - target.position();
        while (target.hasRemaining() && file.read(target, begin + target.position()) > 0) {}
    }

    /** Returns the CRC-32C, masked as in LevelDB because a plain CRC of data that contains CRCs would be weak. */
    static int checksum(byte[] bytes, int from, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, from, length);
        return Integer.rotateRight((int) sum.getValue(), ROTATION) + ADDEND;
    }
}
