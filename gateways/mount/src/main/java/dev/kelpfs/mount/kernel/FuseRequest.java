package dev.kelpfs.mount.kernel;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;

/**
 * A request of the kernel: a header of {@value #HEADER_BYTES} bytes and a body, in the byte order of the machine. Offsets count from the
 * beginning of the body. It is valid until its handler has returned.
 *
 * <pre>
 * 0 length u32 | 4 operation u32 | 8 unique u64 | 16 node u64 | 24 uid u32 | 28 gid u32 | 32 pid u32 | 36 reserved u32
 * </pre>
 *
 * <p>See {@code struct fuse_in_header}.
 */
public final class FuseRequest {
    public static final int HEADER_BYTES = 40;

    private final ByteBuffer message;

    /** @param message the whole request from position 0 to its limit */
    public FuseRequest(ByteBuffer message) {
        this.message = message.order(ByteOrder.nativeOrder());
    }

    /** A copy that stays valid. */
    FuseRequest copy() {
        byte[] bytes = new byte[message.limit()];
        message.get(0, bytes);
        return new FuseRequest(ByteBuffer.wrap(bytes));
    }

    /** One of {@link Operation}. */
    public int operation() {
        return message.getInt(4);
    }

    /** Names the request in its answer. */
    public long unique() {
        return message.getLong(8);
    }

    /** Id of the file or directory that it is about, as an earlier answer gave it. The root has 1. */
    public long node() {
        return message.getLong(16);
    }

    /** The user who asks. */
    public int uid() {
        return message.getInt(24);
    }

    public int gid() {
        return message.getInt(28);
    }

    public int pid() {
        return message.getInt(32);
    }

    public int intAt(int offset) {
        return message.getInt(HEADER_BYTES + offset);
    }

    public long longAt(int offset) {
        return message.getLong(HEADER_BYTES + offset);
    }

    /** The bytes from an offset on, up to the end of the request or a smaller count. Not copied. */
    public ByteBuffer bytesAt(int offset, int count) {
        return message.slice(HEADER_BYTES + offset, count);
    }

    /** Offset behind the text at an offset, which ends with a zero byte. */
    public int endOfText(int offset) {
        int at = HEADER_BYTES + offset;
        while (message.get(at) != 0) at++;
        return at + 1 - HEADER_BYTES;
    }

    /**
     * The text at an offset.
     *
     * @throws ErrnoException EILSEQ if it is not UTF-8: filers have no other names
     */
    public String textAt(int offset) throws ErrnoException {
        byte[] bytes = new byte[endOfText(offset) - offset - 1];
        message.get(HEADER_BYTES + offset, bytes);
        for (byte each : bytes) {
            if (each < 0) return decode(bytes);
        }
        return new String(bytes, US_ASCII);
    }

    private static String decode(byte[] bytes) throws ErrnoException {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException other) {
            throw new ErrnoException(Errno.EILSEQ, "name is not valid UTF-8");
        }
    }
}
