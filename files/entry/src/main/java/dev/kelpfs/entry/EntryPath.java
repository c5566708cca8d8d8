package dev.kelpfs.entry;

/**
 * The absolute path of a file or directory, such as {@code /pictures/cat.jpg}. It is checked once, here: every name has 1 to
 * {@value #MAX_NAME_BYTES} bytes of UTF-8, is neither {@code .} nor {@code ..}, and holds neither a slash nor NUL. Immutable.
 */
public final class EntryPath implements Comparable<EntryPath> {
    public static final int MAX_NAME_BYTES = 255;
    /** Length of the whole path. Limits the work of one request, which locks and looks up every parent directory. */
    public static final int MAX_BYTES = 8192;
    public static final EntryPath ROOT = new EntryPath("/");

    private final String text;

    private EntryPath(String text) {
        this.text = text;
    }

    /**
     * Parses an absolute path. One trailing slash is ignored.
     *
     * @throws EntryPathException if it is invalid; the message says why
     */
    public static EntryPath parse(String text) {
        if (text.isEmpty() || text.charAt(0) != '/') throw new EntryPathException("path must start with a slash, got \"" + text + "\"");
        int end = text.length() > 1 && text.endsWith("/") ? text.length() - 1 : text.length();
        if (end == 1) return ROOT;
        int bytes = 0;
        for (int from = 1; from <= end; ) {
            int slash = text.indexOf('/', from);
            int to = slash < 0 || slash > end ? end : slash;
            bytes += 1 + checkedBytes(text, from, to);
            from = to + 1;
        }
        if (bytes > MAX_BYTES) throw EntryPathException.tooLong("path must be at most " + MAX_BYTES + " bytes, got " + bytes);
        return new EntryPath(end == text.length() ? text : text.substring(0, end));
    }

    /**
     * The path of a name in a directory, as in gRPC requests: the name may contain slashes; if it is empty, the path is
     * that of the directory.
     *
     * @throws EntryPathException if the path is invalid
     */
    public static EntryPath of(String directory, String name) {
        if (name.isEmpty()) return parse(directory);
        return parse(directory.endsWith("/") ? directory + name : directory + "/" + name);
    }

    /** @throws EntryPathException if the name is invalid */
    public EntryPath child(String name) {
        if (name.indexOf('/') >= 0) throw new EntryPathException("name must not contain a slash, got \"" + name + "\"");
        checkedBytes(name, 0, name.length());
        return new EntryPath(isRoot() ? "/" + name : text + "/" + name);
    }

    /** The parent directory; that of the root is the root. */
    public EntryPath parent() {
        int slash = text.lastIndexOf('/');
        return slash <= 0 ? ROOT : new EntryPath(text.substring(0, slash));
    }

    /** The last component; empty for the root. */
    public String name() {
        return text.substring(text.lastIndexOf('/') + 1);
    }

    public boolean isRoot() {
        return text.length() == 1;
    }

    /** Whether this path is below a directory, at any depth. No path is below itself. */
    public boolean isBelow(EntryPath directory) {
        if (directory.isRoot()) return !isRoot();
        int length = directory.text.length();
        return text.length() > length && text.charAt(length) == '/' && text.startsWith(directory.text);
    }

    /** Whether this is the path of an entry of a directory, and not of one further below. */
    public boolean isIn(EntryPath directory) {
        return isBelow(directory) && text.lastIndexOf('/') == (directory.isRoot() ? 0 : directory.text.length());
    }

    /** The new path after {@code from}, which is this path or a parent of it, was renamed to {@code to}. */
    public EntryPath moved(EntryPath from, EntryPath to) {
        return new EntryPath(to.text + text.substring(from.text.length()));
    }

    /** @return the number of bytes of a name in UTF-8 */
    private static int checkedBytes(String text, int from, int to) {
        if (from == to) throw new EntryPathException("path contains an empty name: \"" + text + "\"");
        int bytes = 0;
        for (int i = from; i < to; i++) {
            char c = text.charAt(i);
            if (c == 0) throw new EntryPathException("name must not contain NUL");
            if (Character.isSurrogate(c)) {
                boolean pair = Character.isHighSurrogate(c) && i + 1 < to && Character.isLowSurrogate(text.charAt(i + 1));
                if (!pair) throw new EntryPathException("name must be valid Unicode; unpaired surrogate at position " + i);
                i++;
                bytes += 4;
            } else {
                bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
            }
        }
        if (bytes > MAX_NAME_BYTES) {
            throw EntryPathException.tooLong("entry name too long: " + bytes + " bytes, the limit is " + MAX_NAME_BYTES);
        }
        if (text.charAt(from) == '.' && (to - from == 1 || (to - from == 2 && text.charAt(from + 1) == '.'))) {
            throw new EntryPathException("name must not be . or .., got \"" + text + "\"");
        }
        return bytes;
    }

    @Override
    public int compareTo(EntryPath other) {
        return text.compareTo(other.text);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EntryPath path && path.text.equals(text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** The path as text, without a trailing slash unless it is the root. */
    @Override
    public String toString() {
        return text;
    }
}
