package dev.kelpfs.entry;

/**
 * A range of names in a directory.
 *
 * @param from the first name in byte order, which need not exist; empty to start at the beginning
 * @param inclusive whether {@code from} itself is included
 * @param prefix the name prefix; empty matches all names
 * @param expected how many names the reader is likely to consume, so that a paging store avoids over-fetching; 0 if
 *     unknown
 */
public record NameRange(String from, boolean inclusive, String prefix, int expected) {
    public static final NameRange ALL = new NameRange("", false, "");

    /** Creates a range with no size hint. */
    public NameRange(String from, boolean inclusive, String prefix) {
        this(from, inclusive, prefix, 0);
    }

    public static NameRange after(String name) {
        return new NameRange(name, false, "");
    }

    public static NameRange startingWith(String prefix) {
        return new NameRange("", false, prefix);
    }

    /** Returns the remainder of the range after the given name. */
    public NameRange continuedAfter(String name) {
        return new NameRange(name, false, prefix);
    }

    /** Returns this range with a hint of how many names the reader is likely to consume. */
    public NameRange expecting(long count) {
        return new NameRange(from, inclusive, prefix, (int) Math.max(0, Math.min(Integer.MAX_VALUE, count)));
    }
}
