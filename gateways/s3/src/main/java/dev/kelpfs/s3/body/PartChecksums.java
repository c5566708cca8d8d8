package dev.kelpfs.s3.body;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;

/**
 * Computes an object's checksum from the checksums of its parts. Not thread-safe. Source: docs/protocol/s3.md,
 * Checksums.
 */
public final class PartChecksums {
    private final ChecksumAlgorithm algorithm;
    private final boolean isComposite;
    private final ChecksumAlgorithm.Sum composite;
    private final int width;
    private long combined;
    private int parts;

    /**
     * Creates an accumulator.
     *
     * @param isComposite whether to compute a checksum of checksums rather than of the content
     */
    public PartChecksums(ChecksumAlgorithm algorithm, boolean isComposite) {
        this.algorithm = algorithm;
        this.isComposite = isComposite;
        this.composite = algorithm.start();
        this.width = algorithm.start().value().length;
    }

    /** Adds the next part. */
    public void add(ObjectChecksum part, long bytes) {
        byte[] value = Base64.getDecoder().decode(part.value());
        parts++;
        if (isComposite) {
            composite.update(value, 0, value.length);
            return;
        }
        byte[] number = new byte[Long.BYTES];
        System.arraycopy(value, 0, number, Long.BYTES - value.length, value.length);
        combined = CrcSums.combine(algorithm, combined, ByteBuffer.wrap(number).getLong(), bytes);
    }

    public ObjectChecksum result() {
        if (isComposite) return new ObjectChecksum(algorithm, base64(composite.value()) + "-" + parts, true);
        byte[] number = ByteBuffer.allocate(Long.BYTES).putLong(combined).array();
        return new ObjectChecksum(algorithm, base64(Arrays.copyOfRange(number, Long.BYTES - width, Long.BYTES)), false);
    }

    private static String base64(byte[] value) {
        return Base64.getEncoder().encodeToString(value);
    }
}
