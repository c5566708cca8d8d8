package dev.kelpfs.volume.copy;

import io.grpc.Metadata;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The checksum of a whole file sent by CopyFile: a CRC-32C, as 8 hex digits in the gRPC trailer
 * {@code kelp-file-crc32c}. SeaweedFS neither sends nor checks it. Not thread-safe.
 */
final class FileChecksum {
    private static final Metadata.Key<String> TRAILER =
            Metadata.Key.of("kelp-file-crc32c", Metadata.ASCII_STRING_MARSHALLER);

    private final CRC32C sum = new CRC32C();

    /** Adds the buffer's remaining bytes without changing its position. */
    void add(ByteBuffer bytes) {
        sum.update(bytes.duplicate());
    }

    void putInto(Metadata trailers) {
        trailers.put(TRAILER, text());
    }

    /** Returns the sender's checksum, or empty if it did not send one. */
    static Optional<String> in(Metadata trailers) {
        return Optional.ofNullable(trailers.get(TRAILER));
    }

    String text() {
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }
}
