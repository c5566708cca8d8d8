package dev.kelpfs.s3.body;

/**
 * The checksum of an object or part.
 *
 * @param value the checksum in Base64; a composite checksum ends with a hyphen and the part count
 * @param isComposite whether it is computed from the part checksums rather than the content
 */
public record ObjectChecksum(ChecksumAlgorithm algorithm, String value, boolean isComposite) {
    private static final String COMPOSITE = "COMPOSITE";

    /** Returns the value for {@code x-amz-checksum-type}. */
    public String type() {
        return isComposite ? COMPOSITE : "FULL_OBJECT";
    }

    public static boolean isComposite(String type) {
        return type.equals(COMPOSITE);
    }
}
