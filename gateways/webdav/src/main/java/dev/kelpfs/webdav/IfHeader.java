package dev.kelpfs.webdav;

import dev.kelpfs.http.HttpException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The {@code If} header: lists of conditions, at least one of which must hold, and the lock tokens they contain. Has no
 * side effects.
 *
 * <p>Source: RFC 4918, section 10.4.
 */
final class IfHeader {
    private final List<Conditions> lists;

    /**
     * A single condition.
     *
     * @param isTag whether the value is an ETag rather than a lock token
     */
    private record Condition(boolean isNegated, boolean isTag, String value) {}

    /**
     * A list of conditions that must all hold.
     *
     * @param resource the URL that the conditions apply to; empty for the request URL
     */
    private record Conditions(String resource, List<Condition> all) {}

    /** Provides resource state. */
    interface State {
        /** Returns whether the resource has this ETag. */
        boolean hasTag(String resource, String tag) throws IOException;

        /** Returns whether the resource is locked with this token. */
        boolean hasLock(String resource, String token);
    }

    private IfHeader(List<Conditions> lists) {
        this.lists = List.copyOf(lists);
    }

    /**
     * Parses the header.
     *
     * @param header the header value; empty if the request has none
     * @throws HttpException 400 if it is malformed
     */
    static IfHeader parse(String header) {
        List<Conditions> lists = new ArrayList<>();
        String resource = "";
        for (int at = skipBlanks(header, 0); at < header.length(); at = skipBlanks(header, at)) {
            if (header.charAt(at) == '<') {
                int end = end(header, at, '>');
                resource = header.substring(at + 1, end);
                at = end + 1;
            } else if (header.charAt(at) == '(') {
                List<Condition> all = new ArrayList<>();
                at = conditions(header, at + 1, all);
                lists.add(new Conditions(resource, all));
            } else {
                throw malformed(header);
            }
        }
        return new IfHeader(lists);
    }

    private static int conditions(String header, int from, List<Condition> all) {
        boolean isNegated = false;
        for (int at = skipBlanks(header, from); at < header.length(); at = skipBlanks(header, at)) {
            char c = header.charAt(at);
            if (c == ')' && !isNegated && !all.isEmpty()) return at + 1;
            if (header.regionMatches(true, at, "Not", 0, 3)) {
                isNegated = true;
                at += 3;
            } else if (c == '<' || c == '[') {
                int end = end(header, at, c == '<' ? '>' : ']');
                all.add(new Condition(isNegated, c == '[', header.substring(at + 1, end)));
                isNegated = false;
                at = end + 1;
            } else {
                throw malformed(header);
            }
        }
        throw malformed(header);
    }

    private static int skipBlanks(String text, int from) {
        int at = from;
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) at++;
        return at;
    }

    private static int end(String header, int from, char closing) {
        int end = header.indexOf(closing, from);
        if (end < 0) throw malformed(header);
        return end;
    }

    private static HttpException malformed(String header) {
        return new HttpException(400, "malformed If header (RFC 4918, 10.4): " + header);
    }

    /** Returns the lock tokens that the client submitted, regardless of which conditions hold. */
    Set<String> tokens() {
        Set<String> tokens = new HashSet<>();
        lists.forEach(list -> list.all.stream().filter(each -> !each.isTag).forEach(each -> tokens.add(each.value)));
        return tokens;
    }

    /** Returns whether at least one list holds, or there are no lists. */
    boolean holds(State state) throws IOException {
        for (Conditions list : lists) {
            if (allHold(list, state)) return true;
        }
        return lists.isEmpty();
    }

    private static boolean allHold(Conditions list, State state) throws IOException {
        for (Condition each : list.all) {
            boolean isTrue =
                    each.isTag ? state.hasTag(list.resource, each.value) : state.hasLock(list.resource, each.value);
            if (isTrue == each.isNegated) return false;
        }
        return true;
    }
}
