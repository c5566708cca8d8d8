package dev.kelpfs.content;

/**
 * A byte range of a response body.
 *
 * @param start offset of the first byte
 * @param length length in bytes, at least 1
 */
public record BodyRange(long start, long length) {
    public BodyRange {
        if (start < 0 || length < 1)
            throw new IllegalArgumentException("invalid range: length " + length + ", start " + start);
    }

    /** Returns the {@code Content-Range} value for a body of {@code total} bytes. */
    public String contentRange(long total) {
        return "bytes " + start + "-" + (start + length - 1) + "/" + total;
    }
}
