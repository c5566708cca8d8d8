package dev.kelpfs.s3.body;

import dev.kelpfs.s3.protocol.S3Error;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** The checksum algorithms that clients can use. Source: docs/protocol/s3.md, Checksums. */
public enum ChecksumAlgorithm {
    CRC32("Crc32"),
    CRC32C("Crc32c"),
    CRC64NVME("Crc64nvme"),
    SHA1("Sha1"),
    SHA256("Sha256");

    private final String header;

    ChecksumAlgorithm(String headerSuffix) {
        this.header = "X-Amz-Checksum-" + headerSuffix;
    }

    /** Computes a checksum incrementally. Not thread-safe. */
    public interface Sum {
        void update(byte[] bytes, int offset, int length);

        /** Returns the checksum; CRCs are big-endian. No more data may be added afterwards. */
        byte[] value();
    }

    /** Returns the header name in its stored form, such as {@code X-Amz-Checksum-Crc32}. */
    public String header() {
        return header;
    }

    /** Returns the XML element name, such as {@code ChecksumCRC32}. */
    public String element() {
        return "Checksum" + name();
    }

    /** Returns whether an object's checksum can be computed from the checksums of its parts, which holds for CRCs. */
    public boolean isLinear() {
        return this != SHA1 && this != SHA256;
    }

    /** Looks up an algorithm by header name, ignoring case. */
    public static Optional<ChecksumAlgorithm> ofHeader(String name) {
        // No stream, because this is called for every object in a listing.
        for (ChecksumAlgorithm each : values()) {
            if (each.header.equalsIgnoreCase(name)) return Optional.of(each);
        }
        return Optional.empty();
    }

    /** Looks up an algorithm by name, ignoring case. */
    public static Optional<ChecksumAlgorithm> of(String name) {
        String upper = name.strip().toUpperCase(Locale.ROOT);
        return Arrays.stream(values()).filter(each -> each.name().equals(upper)).findFirst();
    }

    public Sum start() {
        return switch (this) {
            case CRC32 -> of(new CRC32(), Integer.BYTES);
            case CRC32C -> of(new CRC32C(), Integer.BYTES);
            case CRC64NVME -> of(new Crc64Nvme(), Long.BYTES);
            case SHA1 -> of(digest("SHA-1"));
            case SHA256 -> of(digest("SHA-256"));
        };
    }

    private static Sum of(Checksum sum, int bytes) {
        return new Sum() {
            @Override
            public void update(byte[] data, int offset, int length) {
                sum.update(data, offset, length);
            }

            @Override
            public byte[] value() {
                byte[] all =
                        ByteBuffer.allocate(Long.BYTES).putLong(sum.getValue()).array();
                return Arrays.copyOfRange(all, Long.BYTES - bytes, Long.BYTES);
            }
        };
    }

    private static Sum of(MessageDigest digest) {
        return new Sum() {
            @Override
            public void update(byte[] data, int offset, int length) {
                digest.update(data, offset, length);
            }

            @Override
            public byte[] value() {
                return digest.digest();
            }
        };
    }

    /**
     * Checks that a value is a well-formed checksum for this algorithm.
     *
     * @param value the checksum in Base64
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidRequest if it is not
     */
    public void requireWellFormed(String value) {
        if (ExpectedContent.decoded(value).length == start().value().length) return;
        throw S3Error.INVALID_REQUEST.failure("Value for " + header().toLowerCase(Locale.ROOT) + " header is invalid.");
    }

    static MessageDigest digest(String name) {
        try {
            return MessageDigest.getInstance(name);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM must support " + name, e);
        }
    }
}
