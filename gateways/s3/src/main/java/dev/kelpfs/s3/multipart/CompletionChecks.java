package dev.kelpfs.s3.multipart;

import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.body.ChecksumAlgorithm;
import dev.kelpfs.s3.body.ObjectChecksum;
import dev.kelpfs.s3.body.PartChecksums;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.Numbers;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the checksums and sizes that a client declares when it completes an upload. Anything that cannot be verified
 * is rejected.
 *
 * <p>Source: docs/protocol/s3.md, Checksums.
 */
final class CompletionChecks {
    private static final String TYPE = "x-amz-checksum-type";

    private CompletionChecks() {}

    /**
     * Returns whether the request must include a checksum for every part. This is required if the object's checksum is
     * composite and the request includes at least one checksum. Amazon S3 always requires part checksums, but SeaweedFS
     * clients send none.
     */
    static boolean needsChecksums(S3Call call, List<XmlElement> requested, Optional<DeclaredChecksum> declared) {
        if (declared.isEmpty() || !declared.get().isComposite()) return false;
        ChecksumAlgorithm algorithm = declared.get().algorithm();
        return !call.header(algorithm.header()).isEmpty()
                || requested.stream()
                        .anyMatch(each -> each.child(algorithm.element()).isPresent());
    }

    /**
     * Verifies one part.
     *
     * @param requested the part's element in the request
     * @param needsChecksum whether that element must include a checksum; see {@link #needsChecksums}
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidPart on a checksum mismatch, or InvalidRequest if one is
     *     missing
     */
    static void requirePart(
            Part part, XmlElement requested, Optional<DeclaredChecksum> declared, boolean needsChecksum) {
        Optional<ObjectChecksum> stored = part.checksum();
        if (declared.isPresent()
                && stored.map(ObjectChecksum::algorithm)
                        .filter(declared.get().algorithm()::equals)
                        .isEmpty()) {
            throw S3Error.INVALID_PART.failure(
                    "part " + part.number() + " has no " + declared.get().algorithm() + " checksum");
        }
        for (ChecksumAlgorithm algorithm : ChecksumAlgorithm.values()) {
            String sent = requested.text(algorithm.element());
            if (sent.isEmpty() && needsChecksum && declared.orElseThrow().algorithm() == algorithm) {
                throw S3Error.INVALID_REQUEST.failure(
                        "The upload was created using a " + algorithm + " checksum. The complete request "
                                + "must include the checksum for each part. It was missing for part " + part.number()
                                + " in the request.");
            }
            if (sent.isEmpty()) continue;
            String actual = stored.filter(sum -> sum.algorithm() == algorithm)
                    .map(ObjectChecksum::value)
                    .orElseThrow(() -> notStored(part, algorithm));
            if (!actual.equals(sent))
                throw S3Error.INVALID_PART.failure("the checksum of part " + part.number() + " does not match " + sent);
        }
    }

    private static RuntimeException notStored(Part part, ChecksumAlgorithm algorithm) {
        return S3Error.INVALID_REQUEST.failure("part " + part.number() + " was uploaded without a " + algorithm
                + " checksum, so the one in the request cannot be verified;"
                + " specify the algorithm when creating the upload");
    }

    /**
     * Verifies the assembled object.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception BadDigest or InvalidRequest
     */
    static void requireObject(S3Call call, StoredObject object, List<Part> parts) {
        String size = call.header("x-amz-mp-object-size");
        if (!size.isEmpty() && Numbers.atLeast(0, "x-amz-mp-object-size", size) != object.bytes()) {
            throw S3Error.INVALID_REQUEST.failure(
                    "x-amz-mp-object-size is " + size + ", but the parts total " + object.bytes() + " bytes");
        }
        Optional<ObjectChecksum> known =
                ObjectAttributes.checksum(object.entry().getExtendedMap());
        String type = call.header(TYPE);
        if (!type.isEmpty() && known.isPresent() && !known.get().type().equals(type)) {
            throw S3Error.BAD_DIGEST.failure("The upload was created with the checksum type "
                    + known.get().type() + ", not " + type);
        }
        for (ChecksumAlgorithm algorithm : ChecksumAlgorithm.values()) {
            String sent = call.header(algorithm.header());
            if (sent.isEmpty()) continue;
            algorithm.requireWellFormed(sent.replaceFirst("-[0-9]+$", ""));
            boolean isComposite = type.equals("COMPOSITE") || sent.contains("-") || !algorithm.isLinear();
            String actual = known.filter(sum -> sum.algorithm() == algorithm)
                    .orElseGet(() -> combine(algorithm, isComposite, parts))
                    .value();
            // A composite checksum may be sent with or without the part count.
            if (!sent.equals(actual) && !actual.startsWith(sent + "-")) {
                throw S3Error.BAD_DIGEST.failure(
                        "The " + algorithm + " you specified did not match the calculated checksum.");
            }
        }
    }

    /**
     * Computes an object checksum for an upload that declared no algorithm, using the part checksums that SDKs send by
     * default.
     */
    private static ObjectChecksum combine(ChecksumAlgorithm algorithm, boolean isComposite, List<Part> parts) {
        PartChecksums sums = new PartChecksums(algorithm, isComposite);
        for (Part part : parts) {
            ObjectChecksum stored = part.checksum()
                    .filter(sum -> sum.algorithm() == algorithm)
                    .orElseThrow(() -> notStored(part, algorithm));
            sums.add(stored, part.content().bytes());
        }
        return sums.result();
    }
}
