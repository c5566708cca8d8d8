package dev.kelpfs.client;

/**
 * Which bytes of a file to read. Use {@link #from}, {@link #of} or {@link #last}.
 *
 * @param header the text after {@code bytes=} in the {@code Range} header
 */
public record ByteRange(String header) {
    /** Everything from an offset on. */
    public static ByteRange from(long offset) {
        return new ByteRange(checked(offset) + "-");
    }

    /** {@code bytes} bytes from an offset on; fewer if the file ends before. */
    public static ByteRange of(long offset, long bytes) {
        if (bytes <= 0) throw new IllegalArgumentException("range length must be at least 1, got " + bytes);
        return new ByteRange(checked(offset) + "-" + (Math.addExact(offset, bytes) - 1));
    }

    /** The last {@code bytes} bytes; the whole file if it is shorter. */
    public static ByteRange last(long bytes) {
        if (bytes <= 0) throw new IllegalArgumentException("range length must be at least 1, got " + bytes);
        return new ByteRange("-" + bytes);
    }

    /** Whether it can have so many bytes, and says so itself. */
    boolean hasAtLeast(long bytes) {
        int dash = header.indexOf('-');
        try {
            long last = Long.parseLong(header.substring(dash + 1));
            return (dash == 0 ? last : last + 1 - Long.parseLong(header.substring(0, dash))) >= bytes;
        } catch (NumberFormatException openOrSeveral) {
            return false;
        }
    }

    private static long checked(long offset) {
        if (offset < 0) throw new IllegalArgumentException("offset must not be negative, got " + offset);
        return offset;
    }
}
