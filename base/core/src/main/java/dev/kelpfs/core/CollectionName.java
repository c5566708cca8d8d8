package dev.kelpfs.core;

import java.nio.charset.StandardCharsets;

/**
 * The name of a collection, a group of volumes that can be deleted together. It becomes part of file names
 * ({@code pictures_7.dat}), so characters that are invalid in file names are rejected. The empty name denotes the
 * default collection.
 */
public record CollectionName(String text) implements Comparable<CollectionName> {
    public static final CollectionName DEFAULT = new CollectionName("");

    /** Maximum name length in UTF-8 bytes. Leaves space for the volume id and a suffix in a 255-byte file name. */
    public static final int MAX_BYTES = 200;

    private static final int SHOWN_CHARS = 40;

    public CollectionName {
        // Short names cannot exceed the limit (a char encodes to at most 3 UTF-8 bytes), so skip encoding them.
        if (text.length() > MAX_BYTES / 3
                && (text.length() > MAX_BYTES || text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES)) {
            throw new IllegalArgumentException("collection name exceeds " + MAX_BYTES + " bytes: \""
                    + text.substring(0, SHOWN_CHARS).replaceAll("\\p{Cntrl}", "?") + "...\" (" + text.length()
                    + " characters)");
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '/' || c == '\\' || c < ' ' || c == 0x7f) {
                throw new IllegalArgumentException(
                        "collection name must not contain a slash, backslash or control character, got \""
                                + text.replaceAll("\\p{Cntrl}", "?") + "\"");
            }
        }
        if (text.equals(".") || text.equals("..")) {
            throw new IllegalArgumentException("\"" + text + "\" is not a valid collection name");
        }
    }

    public boolean isDefault() {
        return text.isEmpty();
    }

    @Override
    public int compareTo(CollectionName other) {
        return text.compareTo(other.text);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CollectionName that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
