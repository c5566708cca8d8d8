package dev.kelpfs.storage.needle;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A needle's checksum: CRC-32C over the data as stored, after any compression. Files written before SeaweedFS 3.09 hold
 * a transformed value; readers accept both forms.
 *
 * <p>Source: docs/protocol/disk-format.md, Checksum.
 */
public final class NeedleChecksum {
    private static final int LEGACY_ROTATION = 15;
    private static final int LEGACY_ADDEND = 0xa282ead8;
    private static final char[] HEX = "0123456789abcdef".toCharArray();

    private NeedleChecksum() {}

    /** Returns the checksum of the remaining bytes without changing the position. */
    public static int of(ByteBuffer data) {
        CRC32C crc = new CRC32C();
        crc.update(data.duplicate());
        return (int) crc.getValue();
    }

    /** Returns the checksum of {@code bytes} bytes starting at {@code at}. */
    public static int of(ByteBuffer buffer, int at, int bytes) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(at, bytes));
        return (int) crc.getValue();
    }

    /** Converts a plain CRC-32C to the legacy masked form that old files store. */
    public static int legacy(int plain) {
        return Integer.rotateRight(plain, LEGACY_ROTATION) + LEGACY_ADDEND;
    }

    /** Returns whether the stored checksum matches the computed CRC-32C, in either plain or legacy form. */
    public static boolean matches(int stored, int plain) {
        return stored == plain || stored == legacy(plain);
    }

    /** Returns the data's unquoted ETag: eight lower-case hex digits. */
    public static String etag(int plain) {
        char[] digits = new char[8];
        for (int i = 0; i < 8; i++) digits[i] = HEX[(plain >>> (28 - 4 * i)) & 15];
        return new String(digits);
    }
}
