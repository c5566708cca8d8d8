package dev.kelpfs.system;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the live records from a volume's files, keyed by hex key. Each record consists of its header, body and
 * checksum, without the append time and padding, which differ between replicas. Uses an independent parser so that the
 * server's code is not tested against itself.
 */
final class VolumeFileRecords {
    private static final int ROW_BYTES = 16;
    private static final int HEADER_BYTES = 16;
    private static final int CHECKSUM_BYTES = 4;
    private static final int OFFSET_UNIT = 8;

    /** Record flags, in the order of the fields that they indicate. */
    private static final int HAS_NAME = 2;

    private static final int HAS_MIME = 4;
    private static final int HAS_TIME = 8;
    private static final int HAS_TTL = 16;
    private static final int TIME_BYTES = 5;

    private VolumeFileRecords() {}

    /** Returns the TTL in a live file's record as count times 256 plus unit, or 0 if it has none. */
    static int ttl(Path directory, String baseName, long key) throws IOException {
        ByteBuffer record = ByteBuffer.wrap(
                HexFormat.of().parseHex(live(directory, baseName).get(Long.toHexString(key))));
        record.position(HEADER_BYTES);
        record.position(record.position() + Integer.BYTES + record.getInt(HEADER_BYTES));
        int flags = record.get();
        if ((flags & HAS_TTL) == 0) return 0;
        for (int text : new int[] {HAS_NAME, HAS_MIME}) {
            if ((flags & text) != 0) record.position(record.position() + 1 + (record.get(record.position()) & 0xff));
        }
        if ((flags & HAS_TIME) != 0) record.position(record.position() + TIME_BYTES);
        return record.getShort() & 0xffff;
    }

    static Map<String, String> live(Path directory, String baseName) throws IOException {
        Map<String, String> records = new TreeMap<>();
        ByteBuffer rows = ByteBuffer.wrap(Files.readAllBytes(directory.resolve(baseName + ".idx")));
        try (RandomAccessFile dat =
                new RandomAccessFile(directory.resolve(baseName + ".dat").toFile(), "r")) {
            while (rows.remaining() >= ROW_BYTES) {
                String key = Long.toHexString(rows.getLong());
                long offset = Integer.toUnsignedLong(rows.getInt()) * OFFSET_UNIT;
                int bodyBytes = rows.getInt();
                if (bodyBytes < 0 || offset == 0) {
                    records.remove(key);
                    continue;
                }
                byte[] record = new byte[HEADER_BYTES + bodyBytes + CHECKSUM_BYTES];
                dat.seek(offset);
                dat.readFully(record);
                records.put(key, HexFormat.of().formatHex(record));
            }
        }
        return records;
    }
}
