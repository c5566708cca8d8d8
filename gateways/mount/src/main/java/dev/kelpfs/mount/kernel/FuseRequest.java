package dev.kelpfs.mount.kernel;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;

/**
 * A FUSE request: a {@value #HEADER_BYTES}-byte header followed by a body, in native byte order. Offsets are relative
 * to the start of the body. Valid only until its handler returns.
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

    /**
     * Wraps a request.
     *
     * @param message the complete request, from position 0 to the limit
     */
    public FuseRequest(ByteBuffer message) {
        this.message = message.order(ByteOrder.nativeOrder());
    }

    /** Returns a copy that stays valid after the handler returns. */
    FuseRequest copy() {
        byte[] bytes = new byte[message.limit()];
        message.get(0, bytes);
        return new FuseRequest(ByteBuffer.wrap(bytes));
    }

    /** Returns one of the {@link Operation} constants. */
    public int operation() {
        return message.getInt(4);
    }

    /** Returns the request ID, which the response must echo. */
    public long unique() {
        return message.getLong(8);
    }

    /** Returns the ID of the target node, as assigned in an earlier response. The root is 1. */
    public long node() {
        return message.getLong(16);
    }

    /** Returns the caller's user ID. */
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

    /** Returns a view of {@code count} bytes at an offset, without copying. */
    public ByteBuffer bytesAt(int offset, int count) {
        return message.slice(HEADER_BYTES + offset, count);
    }

    /** Returns the offset just past the NUL-terminated string at an offset. */
    public int endOfText(int offset) {
        int at = HEADER_BYTES + offset;
        while (message.get(at) != 0) at++;
        return at + 1 - HEADER_BYTES;
    }

    /**
     * Returns the NUL-terminated string at an offset.
     *
     * @throws ErrnoException EILSEQ if it is not UTF-8, the only encoding that filers support for names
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
        } catch (CharacterCodingException e) {
            throw new ErrnoException(Errno.EILSEQ, "name is not valid UTF-8");
        }
    }
}
