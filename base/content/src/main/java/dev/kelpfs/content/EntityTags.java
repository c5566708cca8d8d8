package dev.kelpfs.content;

/**
 * Parses the entity tag lists in {@code If-Match} and {@code If-None-Match}. Unquoted tags are also accepted, because
 * some clients send them.
 *
 * <p>Source: RFC 9110, sections 8.8.3 and 13.1.
 */
public final class EntityTags {
    private static final String WEAK = "W/";

    private EntityTags() {}

    /**
     * Returns whether a list contains a tag.
     *
     * @param list the header value; {@code *} is not treated as a wildcard here
     * @param tag the current entity tag, quoted
     * @param weakly whether to use weak comparison, where {@code W/"x"} matches {@code "x"}; true for
     *     {@code If-None-Match}, false for {@code If-Match}
     */
    public static boolean contains(String list, String tag, boolean weakly) {
        if (list.equals(tag)) return true;
        for (int at = 0; at < list.length(); ) {
            int end = endOfTag(list, at);
            String item = list.substring(at, end).strip();
            at = end + 1;
            boolean weak = item.startsWith(WEAK);
            if (weak && !weakly) continue;
            if (matches(weak ? item.substring(WEAK.length()) : item, tag)) return true;
        }
        return false;
    }

    /** Returns the index of the next unquoted comma, or the length of the list. */
    private static int endOfTag(String list, int start) {
        boolean quoted = false;
        for (int i = start; i < list.length(); i++) {
            char c = list.charAt(i);
            if (c == '"') quoted = !quoted;
            else if (c == ',' && !quoted) return i;
        }
        return list.length();
    }

    private static boolean matches(String item, String tag) {
        if (item.equals(tag)) return true;
        return !item.isEmpty() && item.charAt(0) != '"' && tag.length() == item.length() + 2 && tag.startsWith(item, 1);
    }
}
