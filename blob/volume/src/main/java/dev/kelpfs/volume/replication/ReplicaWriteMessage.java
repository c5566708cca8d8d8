package dev.kelpfs.volume.replication;

import dev.kelpfs.core.Ttl;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The binary message that Kelp servers use instead of a multipart form to replicate small writes. Stateless.
 *
 * <p>Numbers are big-endian. A string is an int byte length followed by UTF-8. The fields, in order: path; token;
 * modification time in seconds (long); TTL as in master messages (int); gzip flag and sync flag (one byte each, 1 if set); name; media
 * type; pair count (int), then the name and value of each pair; CRC-32C of the data (int); and the data, which runs to
 * the end of the message.
 */
public final class ReplicaWriteMessage {
    /** Protocol name used in the {@code Upgrade} header. Any format change requires a new name. */
    public static final String PROTOCOL = "kelp-copies-2";

    /**
     * Maximum data size per message. Larger files are sent as HTTP requests, because copying their data into a message
     * would cost more than the extra system call.
     */
    private static final int MAX_DATA_BYTES = 32 << 10;

    private static final int MAX_PAIRS = 1024;

    private ReplicaWriteMessage() {}

    /** Returns whether a write can be sent as a message. */
    static boolean canEncode(ReplicaWrite write) {
        if (write.manifest()
                || write.rawPath().indexOf('%') >= 0
                || write.pairs().size() > MAX_PAIRS) return false;
        long bytes = 0;
        for (ByteBuffer piece : write.data()) bytes += piece.remaining();
        return bytes <= MAX_DATA_BYTES;
    }

    static void write(ReplicaWrite write, ByteBuf out) {
        text(write.rawPath(), out);
        text(write.token(), out);
        out.writeLong(write.modifiedEpochSeconds())
                .writeInt(write.ttl().toWire())
                .writeBoolean(write.compressed())
                .writeBoolean(write.fsync());
        text(write.name(), out);
        text(write.mime(), out);
        out.writeInt(write.pairs().size());
        write.pairs().forEach((name, value) -> {
            text(name, out);
            text(value, out);
        });
        out.writeInt(write.checksum());
        for (ByteBuffer piece : write.data()) out.writeBytes(piece.duplicate());
    }

    /**
     * Decodes a message. The data in the result is a view of the buffer.
     *
     * @throws IllegalArgumentException if the message is malformed
     */
    public static ReplicaWrite read(ByteBuf in) {
        try {
            String path = text(in);
            String token = text(in);
            long modifiedEpochSeconds = in.readLong();
            Ttl ttl = Ttl.fromWire(in.readInt());
            boolean compressed = in.readBoolean();
            boolean fsync = in.readBoolean();
            String name = text(in);
            String mime = text(in);
            Map<String, String> pairs = pairs(in);
            int checksum = in.readInt();
            List<ByteBuffer> data = in.isReadable() ? List.of(in.nioBuffer()) : List.of();
            return new ReplicaWrite(
                    path,
                    data,
                    checksum,
                    compressed,
                    false,
                    name,
                    mime,
                    pairs,
                    modifiedEpochSeconds,
                    ttl,
                    fsync,
                    token);
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("truncated replica write message", e);
        }
    }

    private static Map<String, String> pairs(ByteBuf in) {
        int count = in.readInt();
        if (count == 0) return Map.of();
        if (count < 0 || count > MAX_PAIRS) throw new IllegalArgumentException("invalid pair count: " + count);
        Map<String, String> pairs = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) pairs.put(text(in), text(in));
        return pairs;
    }

    private static void text(String text, ByteBuf out) {
        int start = out.writerIndex();
        out.writeInt(0);
        out.setInt(start, ByteBufUtil.writeUtf8(out, text));
    }

    private static String text(ByteBuf in) {
        int bytes = in.readInt();
        if (bytes == 0) return "";
        if (bytes < 0) throw new IllegalArgumentException("invalid string length: " + bytes);
        return in.readCharSequence(bytes, StandardCharsets.UTF_8).toString();
    }
}
