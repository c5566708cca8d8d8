package dev.kelpfs.s3.listing;

import dev.kelpfs.entry.NameOrder;

/**
 * Rolls the keys of a listing up into common prefixes. Immutable.
 *
 * @param prefix the prefix of all listed keys
 * @param delimiter keys that are equal up to the first delimiter after the prefix form one group; empty for no grouping
 */
record KeyGroups(String prefix, String delimiter) {
    /** Returns the common prefix that a key rolls up into, or an empty string if it is listed individually. */
    String of(String key) {
        if (delimiter.isEmpty() || !key.startsWith(prefix)) return "";
        int at = key.indexOf(delimiter, prefix.length());
        return at < 0 ? "" : key.substring(0, at + delimiter.length());
    }

    /**
     * Returns whether a page's last item is a common prefix, in which case the next page must skip all keys under that
     * prefix.
     */
    boolean isGroup(String last) {
        return !last.isEmpty() && of(last).equals(last);
    }

    /**
     * Returns the key at which to resume.
     *
     * @param last the last item of the previous page; empty for the first page
     */
    String first(String last) {
        String first = isGroup(last) ? after(last) : last;
        return NameOrder.BY_BYTES.compare(first, prefix) < 0 ? prefix : first;
    }

    /** Returns the smallest string that sorts after all strings with the given prefix. */
    static String after(String prefix) {
        int last = prefix.codePointBefore(prefix.length());
        String start = prefix.substring(0, prefix.length() - Character.charCount(last));
        if (last == Character.MAX_CODE_POINT) return prefix + Character.toString(last);
        // Skip the surrogate range, which contains no characters.
        int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
        return start + Character.toString(next);
    }
}
