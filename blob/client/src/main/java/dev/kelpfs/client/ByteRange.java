package dev.kelpfs.client;

/**
 * A byte range to read from a file. Use {@link #from}, {@link #of} or {@link #last}.
 *
 * @param header the text after {@code bytes=} in the {@code Range} header
 */
public record ByteRange(String header) {
    /** Returns the range from an offset to the end of the file. */
    public static ByteRange from(long offset) {
        return new ByteRange(checked(offset) + "-");
    }

    /** Returns the range of {@code bytes} bytes starting at an offset, or fewer if the file ends first. */
    public static ByteRange of(long offset, long bytes) {
        if (bytes <= 0) throw new IllegalArgumentException("range length must be at least 1, got " + bytes);
        return new ByteRange(checked(offset) + "-" + (Math.addExact(offset, bytes) - 1));
    }

    /** Returns the range of the last {@code bytes} bytes, or the whole file if it is shorter. */
    public static ByteRange last(long bytes) {
        if (bytes <= 0) throw new IllegalArgumentException("range length must be at least 1, got " + bytes);
        return new ByteRange("-" + bytes);
    }

    /** Returns whether the range has an explicit length of at least the given number of bytes. */
    boolean hasAtLeast(long bytes) {
        int dash = header.indexOf('-');
        try {
            long last = Long.parseLong(header.substring(dash + 1));
            return (dash == 0 ? last : last + 1 - Long.parseLong(header.substring(0, dash))) >= bytes;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static long checked(long offset) {
        if (offset < 0) throw new IllegalArgumentException("offset must not be negative, got " + offset);
        return offset;
    }
}
