package dev.kelpfs.namespace.store.leveldb;

import java.util.zip.CRC32C;

/** Computes the checksums of file ranges. */
final class CheckedBytes {
    private static final int ROTATION = 15;
    private static final int ADDEND = 0xa282ead8;

    private CheckedBytes() {}

    /** Returns the CRC-32C, masked as in LevelDB because a plain CRC of data that contains CRCs would be weak. */
    static int checksum(byte[] bytes, int from, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, from, length);
        return Integer.rotateRight((int) sum.getValue(), ROTATION) + ADDEND;
    }
}
