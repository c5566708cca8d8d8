package dev.kelpfs.http.multipart;

/**
 * Limits on a multipart body.
 *
 * @param maxParts maximum number of parts
 * @param maxHeaderBytes maximum total size of a part's headers, at most {@value #HEADER_BYTES_LIMIT}
 */
public record MultipartLimits(int maxParts, int maxHeaderBytes) {
    /** Upper bound for {@link #maxHeaderBytes}. */
    public static final int HEADER_BYTES_LIMIT = 32 << 10;

    private static final MultipartLimits DEFAULTS = new MultipartLimits(1000, 16 << 10);

    public MultipartLimits {
        if (maxParts < 1) throw new IllegalArgumentException("maxParts must be positive, got " + maxParts);
        if (maxHeaderBytes < 1 || maxHeaderBytes > HEADER_BYTES_LIMIT) {
            throw new IllegalArgumentException(
                    "maxHeaderBytes must be between 1 and " + HEADER_BYTES_LIMIT + ", got " + maxHeaderBytes);
        }
    }

    /** Returns the defaults: 1000 parts with 16 KiB of headers each. */
    public static MultipartLimits defaults() {
        return DEFAULTS;
    }
}
