package dev.kelpfs.entry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The absolute path of a file or directory, such as {@code /pictures/cat.jpg}. Validated once, on creation: each name
 * is 1 to {@value #MAX_NAME_BYTES} bytes of UTF-8, is neither {@code .} nor {@code ..}, and contains no slash or NUL.
 * Immutable.
 */
public final class EntryPath implements Comparable<EntryPath> {
    public static final int MAX_NAME_BYTES = 255;
    /** Maximum path length. Bounds the cost of a request, which locks and looks up every parent directory. */
    public static final int MAX_BYTES = 8192;

    public static final EntryPath ROOT = new EntryPath("/");

    private final String text;

    private EntryPath(String text) {
        this.text = text;
    }

    /**
     * Parses an absolute path, ignoring one trailing slash.
     *
     * @throws EntryPathException if the path is invalid; the message gives the reason
     */
    public static EntryPath parse(String text) {
        return parse(text, MAX_BYTES);
    }

    /**
     * Like {@link #parse}, but for the path of an existing entry, which exceeds {@link #MAX_BYTES} if one of its
     * ancestors was renamed to a longer path.
     */
    public static EntryPath parseStored(String text) {
        return parse(text, Integer.MAX_VALUE);
    }

    private static EntryPath parse(String text, int maxBytes) {
        if (text.isEmpty() || text.charAt(0) != '/')
            throw new EntryPathException("path must start with a slash, got \"" + text + "\"");
        int end = text.length() > 1 && text.endsWith("/") ? text.length() - 1 : text.length();
        if (end == 1) return ROOT;
        int bytes = 0;
        for (int from = 1; from <= end; ) {
            int slash = text.indexOf('/', from);
            int to = slash < 0 || slash > end ? end : slash;
            bytes += 1 + checkedBytes(text, from, to);
            from = to + 1;
        }
        if (bytes > maxBytes)
            throw EntryPathException.tooLong("path must be at most " + MAX_BYTES + " bytes, got " + bytes);
        return new EntryPath(end == text.length() ? text : text.substring(0, end));
    }

    /**
     * Joins a directory and a name as given in gRPC requests. The name may contain slashes; if it is empty, the result
     * is the directory itself.
     *
     * @throws EntryPathException if the path is invalid
     */
    public static EntryPath of(String directory, String name) {
        if (name.isEmpty()) return parse(directory);
        return parse(new EntryName(directory, name).path());
    }

    /**
     * Returns the path of a child entry.
     *
     * @throws EntryPathException if the name is invalid
     */
    public EntryPath child(String name) {
        if (name.indexOf('/') >= 0) throw new EntryPathException("name must not contain a slash, got \"" + name + "\"");
        checkedBytes(name, 0, name.length());
        return new EntryPath(isRoot() ? "/" + name : text + "/" + name);
    }

    /** Returns the parent directory. The root is its own parent. */
    public EntryPath parent() {
        int slash = text.lastIndexOf('/');
        return slash <= 0 ? ROOT : new EntryPath(text.substring(0, slash));
    }

    /** Returns the last component, or an empty string for the root. */
    public String name() {
        return text.substring(text.lastIndexOf('/') + 1);
    }

    public boolean isRoot() {
        return text.length() == 1;
    }

    /** Returns whether this path is a descendant of the directory, at any depth. A path is not below itself. */
    public boolean isBelow(EntryPath directory) {
        if (directory.isRoot()) return !isRoot();
        int length = directory.text.length();
        return text.length() > length && text.charAt(length) == '/' && text.startsWith(directory.text);
    }

    /** Returns whether this path is a direct child of the directory. */
    public boolean isIn(EntryPath directory) {
        return isBelow(directory) && text.lastIndexOf('/') == (directory.isRoot() ? 0 : directory.text.length());
    }

    /** Returns the paths that lead from a directory down to this one: without the directory, and with this path. */
    public List<EntryPath> stepsFrom(EntryPath directory) {
        List<EntryPath> steps = new ArrayList<>();
        for (EntryPath at = this; at.isBelow(directory); at = at.parent()) steps.add(at);
        Collections.reverse(steps);
        return steps;
    }

    /** Returns whether this path is the directory or one of its descendants. */
    public boolean isWithin(EntryPath directory) {
        return equals(directory) || isBelow(directory);
    }

    /** Returns this path after renaming {@code from}, which is this path or an ancestor, to {@code to}. */
    public EntryPath moved(EntryPath from, EntryPath to) {
        String rest = text.substring(from.text.length());
        return new EntryPath(to.isRoot() && !rest.isEmpty() ? rest : to.text + rest);
    }

    /** Validates a name and returns its length in UTF-8 bytes. */
    private static int checkedBytes(String text, int from, int to) {
        if (from == to) throw new EntryPathException("path contains an empty name: \"" + text + "\"");
        int bytes = 0;
        for (int i = from; i < to; i++) {
            char c = text.charAt(i);
            if (c == 0) throw new EntryPathException("name must not contain NUL");
            if (Character.isSurrogate(c)) {
                boolean pair =
                        Character.isHighSurrogate(c) && i + 1 < to && Character.isLowSurrogate(text.charAt(i + 1));
                if (!pair)
                    throw new EntryPathException("name must be valid Unicode; unpaired surrogate at position " + i);
                i++;
                bytes += 4;
            } else {
                bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
            }
        }
        if (bytes > MAX_NAME_BYTES) {
            throw EntryPathException.tooLong(
                    "entry name too long: " + bytes + " bytes, the limit is " + MAX_NAME_BYTES);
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

    /** Returns the path as a string, with no trailing slash except for the root. */
    @Override
    public String toString() {
        return text;
    }

    /** Returns whether the text is a valid path that parsing leaves unchanged. */
    public static boolean isCanonical(String path) {
        try {
            return parse(path).toString().equals(path);
        } catch (EntryPathException e) {
            return false;
        }
    }
}
