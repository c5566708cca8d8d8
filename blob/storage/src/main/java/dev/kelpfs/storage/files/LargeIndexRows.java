package dev.kelpfs.storage.files;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.needle.NeedleHeader;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Detects index files from SeaweedFS's large-disk build, whose rows are 17 bytes: key u64, low 32 bits of the offset,
 * its high byte, body length i32. Read as 16-byte rows, such a file would look corrupt, and a repair would destroy it.
 *
 * <p>Source: docs/protocol/disk-format.md, Index file.
 */
public final class LargeIndexRows {
    private static final int ROW_BYTES = 17;
    private static final int SAMPLE_ROWS = 8;

    private LargeIndexRows() {}

    /** Returns whether the first rows, parsed as 17-byte rows, match the records at their offsets. */
    public static boolean areUsedIn(DiskFile idx, DiskFile dat) throws IOException {
        long size = idx.size();
        if (size == 0 || size % ROW_BYTES != 0) return false;
        ByteBuffer rows = ByteBuffer.allocate((int) Math.min(size, SAMPLE_ROWS * ROW_BYTES));
        if (!idx.fill(rows, 0)) return false;
        int matched = 0;
        for (int at = 0; at < rows.limit(); at += ROW_BYTES) {
            long units = (rows.get(at + 12) & 0xffL) << 32 | Integer.toUnsignedLong(rows.getInt(at + 8));
            if (units == 0) continue;
            if (!matchesRecord(dat, rows.getLong(at), units * 8, Math.max(0, rows.getInt(at + 13)))) return false;
            matched++;
        }
        return matched > 0;
    }

    private static boolean matchesRecord(DiskFile dat, long keyBits, long offset, int bodyBytes) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(NeedleHeader.BYTES);
        if (!dat.fill(head, offset)) return false;
        NeedleHeader header = NeedleHeader.decode(head, 0);
        return header.key().bits() == keyBits && header.bodyBytes() == bodyBytes;
    }
}
