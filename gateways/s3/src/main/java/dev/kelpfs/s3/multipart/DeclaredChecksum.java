package dev.kelpfs.s3.multipart;

import com.google.protobuf.ByteString;
import dev.kelpfs.http.Request;
import dev.kelpfs.s3.body.ChecksumAlgorithm;
import dev.kelpfs.s3.body.ObjectChecksum;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.wire.filer.Entry;
import java.util.Map;
import java.util.Optional;

/** The checksum algorithm of a multipart upload, as declared when it was created. */
record DeclaredChecksum(ChecksumAlgorithm algorithm, boolean isComposite) {
    /**
     * Parses the checksum headers of a request.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the algorithm or type is unknown
     */
    static Optional<DeclaredChecksum> of(Request request) {
        String name = request.header("x-amz-checksum-algorithm").orElse("");
        String type = request.header("x-amz-checksum-type").orElse("");
        if (name.isEmpty()) {
            if (type.isEmpty()) return Optional.empty();
            throw S3Error.INVALID_REQUEST.failure("x-amz-checksum-type can only be used with x-amz-checksum-algorithm");
        }
        ChecksumAlgorithm algorithm = ChecksumAlgorithm.of(name)
                .orElseThrow(
                        () -> S3Error.INVALID_REQUEST.failure("Checksum algorithm provided is unsupported: " + name));
        boolean isComposite = switch (type) {
            case "" -> algorithm != ChecksumAlgorithm.CRC64NVME;
            case "COMPOSITE" -> true;
            case "FULL_OBJECT" -> false;
            default ->
                throw S3Error.INVALID_REQUEST.failure(
                        "x-amz-checksum-type must be COMPOSITE or FULL_OBJECT, got " + type);
        };
        boolean isSupported = switch (algorithm) {
            case CRC32, CRC32C -> true;
            case CRC64NVME -> !isComposite;
            case SHA1, SHA256 -> isComposite;
        };
        if (!isSupported) {
            throw S3Error.INVALID_REQUEST.failure(
                    "The checksum type " + type + " cannot be used with the algorithm " + name);
        }
        return Optional.of(new DeclaredChecksum(algorithm, isComposite));
    }

    static Optional<DeclaredChecksum> of(Entry upload) {
        return ObjectAttributes.checksum(upload.getExtendedMap())
                .map(sum -> new DeclaredChecksum(sum.algorithm(), sum.isComposite()));
    }

    void putInto(Map<String, ByteString> attributes) {
        ObjectAttributes.putChecksum(attributes, new ObjectChecksum(algorithm, "", isComposite));
    }

    String type() {
        return new ObjectChecksum(algorithm, "", isComposite).type();
    }
}
