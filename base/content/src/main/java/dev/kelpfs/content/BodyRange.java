package dev.kelpfs.content;

/**
 * A byte range of a body.
 *
 * @param start offset of its first byte
 * @param length bytes, 1 or more
 */
public record BodyRange(long start, long length) {
    public BodyRange {
        if (start < 0 || length < 1) throw new IllegalArgumentException("invalid range: length " + length + ", start " + start);
    }

    /** Value of {@code Content-Range} for a body of {@code total} bytes. */
    public String contentRange(long total) {
        return "bytes " + start + "-" + (start + length - 1) + "/" + total;
    }
}
