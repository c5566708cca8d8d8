package dev.kelpfs.volume.replication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;

/**
 * The response to a {@link ReplicaWriteMessage}: a two-byte HTTP status followed by a UTF-8 error message.
 *
 * @param status 201 if the file was stored, 204 if it already existed; any other status means it was not stored
 * @param reason the error message; empty for 201 and 204
 */
public record ReplicaResponse(int status, String reason) {
    private static final int MIN_ERROR_STATUS = 300;
    private static final int MAX_CHARS = 1000;

    /** Encodes the response. */
    public void write(ByteBuf out) {
        out.writeShort(status);
        ByteBufUtil.writeUtf8(out, reason.length() > MAX_CHARS ? reason.substring(0, MAX_CHARS) + "..." : reason);
    }

    /**
     * Decodes a response.
     *
     * @return the reason the file was not stored, or empty on success
     */
    static String writeError(ByteBuf in) {
        if (in.readableBytes() < Short.BYTES) return "sent a response without a status";
        int status = in.readUnsignedShort();
        if (status < MIN_ERROR_STATUS) return "";
        return "returned " + status + ": " + in.readCharSequence(in.readableBytes(), StandardCharsets.UTF_8);
    }
}
