package dev.kelpfs.cli.offline;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Writes a tar archive. Values that do not fit the fixed header fields go into a preceding pax extended header, which
 * all modern tar implementations can read. Not thread-safe.
 *
 * <p>Source: https://pubs.opengroup.org/onlinepubs/9699919799/utilities/pax.html, Extended Description.
 */
final class TarWriter {
    private static final int BLOCK = 512;
    private static final int NAME_BYTES = 100;
    private static final long MAX_OCTAL = 0_77777777777L;
    private static final int MODE = 0644;
    private static final int CHECKSUM_OFFSET = 148;
    private static final byte FILE = '0';
    private static final byte EXTENDED_HEADER = 'x';

    private final OutputStream out;
    /** Number of bytes still to be written for the current file. */
    private long remaining;

    private int padding;

    TarWriter(OutputStream out) {
        this.out = out;
    }

    /**
     * Starts a file, whose entire content must then be passed to {@link #write}.
     *
     * @param modified modification time in seconds since the epoch; must not be negative
     */
    void begin(String name, long bytes, long modified) throws IOException {
        if (remaining != 0)
            throw new IllegalStateException(
                    "cannot start " + name + ": the previous file is " + remaining + " bytes short");
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        Map<String, String> extended = new LinkedHashMap<>();
        // Non-ASCII names also need a pax header, because the ustar header does not define an encoding for them.
        if (text.length > NAME_BYTES || text.length != name.length()) extended.put("path", name);
        if (bytes > MAX_OCTAL) extended.put("size", Long.toString(bytes));
        if (modified > MAX_OCTAL) extended.put("mtime", Long.toString(modified));
        if (!extended.isEmpty()) {
            byte[] records = records(extended);
            out.write(header("PaxHeader".getBytes(StandardCharsets.US_ASCII), records.length, 0, EXTENDED_HEADER));
            out.write(records);
            out.write(new byte[padding(records.length)]);
        }
        out.write(header(text, bytes, modified, FILE));
        remaining = bytes;
        padding = padding(bytes);
    }

    void write(byte[] content, int from, int length) throws IOException {
        if (length > remaining) throw new IllegalStateException("the file is longer than the size in its header");
        out.write(content, from, length);
        remaining -= length;
        if (remaining > 0) return;
        out.write(new byte[padding]);
        padding = 0;
    }

    /** Finishes the archive without closing the stream. */
    void finish() throws IOException {
        if (remaining != 0) throw new IllegalStateException(remaining + " bytes are missing from the last file");
        out.write(new byte[2 * BLOCK]);
        out.flush();
    }

    private static int padding(long bytes) {
        return (int) (-bytes & BLOCK - 1);
    }

    /** Encodes pax records. Each record starts with its total length, which includes the length field itself. */
    private static byte[] records(Map<String, String> values) {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        values.forEach((key, value) -> {
            byte[] text = (" " + key + "=" + value + "\n").getBytes(StandardCharsets.UTF_8);
            int length = text.length + 1;
            while (String.valueOf(length).length() + text.length != length) length++;
            records.writeBytes(String.valueOf(length).getBytes(StandardCharsets.US_ASCII));
            records.writeBytes(text);
        });
        return records.toByteArray();
    }

    private static byte[] header(byte[] name, long bytes, long modified, byte type) {
        byte[] header = new byte[BLOCK];
        System.arraycopy(name, 0, header, 0, Math.min(name.length, NAME_BYTES));
        octal(header, 100, 8, MODE);
        octal(header, 108, 8, 0);
        octal(header, 116, 8, 0);
        octal(header, 124, 12, Math.min(bytes, MAX_OCTAL));
        octal(header, 136, 12, Math.min(modified, MAX_OCTAL));
        Arrays.fill(header, CHECKSUM_OFFSET, CHECKSUM_OFFSET + 8, (byte) ' ');
        header[156] = type;
        byte[] magic = "ustar\00000".getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(magic, 0, header, 257, magic.length);
        int sum = 0;
        for (byte each : header) sum += Byte.toUnsignedInt(each);
        octal(header, CHECKSUM_OFFSET, 7, sum);
        return header;
    }

    /** Writes a zero-padded, NUL-terminated octal number. */
    private static void octal(byte[] header, int at, int length, long number) {
        header[at + length - 1] = 0;
        for (int i = at + length - 2; i >= at; i--) {
            header[i] = (byte) ('0' + (number & 7));
            number >>>= 3;
        }
    }
}
