package dev.kelpfs.content;

import dev.kelpfs.content.RangeResponses.RangeRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the {@code Range} header of a request against a body of known length. Signed numbers are rejected. */
public final class ByteRanges {
    /** Maximum number of ranges per request. */
    static final int MAX_RANGES = 1000;

    private static final String UNIT = "bytes=";
    /** Sentinel for an omitted range start or end. */
    private static final long ABSENT = -1;

    private static final long MALFORMED = -2;

    private ByteRanges() {}

    /** Returns the range that a {@code Range} header selects from a body of this length, if it selects exactly one. */
    public static Optional<BodyRange> single(String header, long total) {
        return parse(header, total, RangeRules.STANDARD) instanceof Requested.Single(var range)
                ? Optional.of(range)
                : Optional.empty();
    }

    /** The result of parsing a {@code Range} header. */
    sealed interface Requested {
        /** The whole body was requested; respond with 200. */
        record Whole() implements Requested {}

        /** A single range was requested; respond with 206. */
        record Single(BodyRange range) implements Requested {}

        /**
         * Multiple ranges were requested; respond with 206 and {@code multipart/byteranges}. The ranges are in request
         * order, and their total length does not exceed the body length.
         */
        record Multiple(List<BodyRange> ranges) implements Requested {
            public Multiple {
                ranges = List.copyOf(ranges);
            }
        }

        /** No range is satisfiable; respond with 416. */
        record Unsatisfiable() implements Requested {}
    }

    /**
     * Parses a {@code Range} header.
     *
     * @param header the header value, or empty if absent
     * @param total length of the whole body in bytes
     */
    static Requested parse(String header, long total, RangeRules rules) {
        if (header.isEmpty()) return new Requested.Whole();
        if (!header.regionMatches(true, 0, UNIT, 0, UNIT.length())) return new Requested.Whole();
        List<BodyRange> ranges = new ArrayList<>(1);
        int items = 0;
        long sum = 0;
        for (int start = UNIT.length(); start <= header.length(); ) {
            int end = header.indexOf(',', start);
            if (end < 0) end = header.length();
            String item = header.substring(start, end).strip();
            start = end + 1;
            if (item.isEmpty()) continue;
            int dash = item.indexOf('-');
            long first = dash < 0 ? MALFORMED : number(item.substring(0, dash).strip());
            long last = dash < 0 ? MALFORMED : number(item.substring(dash + 1).strip());
            if (isMalformed(first, last) || ++items > MAX_RANGES) {
                return rules == RangeRules.SINGLE ? new Requested.Whole() : new Requested.Unsatisfiable();
            }
            // RFC 9110: a suffix range longer than the body selects the whole body, even if it is empty.
            if (total == 0 && first == ABSENT && last > 0) return new Requested.Whole();
            long from = first == ABSENT ? Math.max(0, total - last) : first;
            long to = first == ABSENT || last == ABSENT ? total : Math.min(last, total - 1) + 1;
            if (from >= to) continue;
            ranges.add(new BodyRange(from, to - from));
            // Saturating addition: the sum of a thousand range lengths can overflow a long.
            sum = sum + to - from < 0 ? Long.MAX_VALUE : sum + to - from;
        }
        if (items == 0 || sum > total || (items > 1 && rules == RangeRules.SINGLE)) return new Requested.Whole();
        return switch (ranges.size()) {
            case 0 -> new Requested.Unsatisfiable();
            case 1 -> new Requested.Single(ranges.get(0));
            default -> new Requested.Multiple(ranges);
        };
    }

    private static boolean isMalformed(long first, long last) {
        return first == MALFORMED
                || last == MALFORMED
                || (first == ABSENT && last == ABSENT)
                || (last != ABSENT && first > last);
    }

    /** Parses decimal digits, saturating at {@code Long.MAX_VALUE}. */
    private static long number(String digits) {
        if (digits.isEmpty()) return ABSENT;
        long value = 0;
        for (int i = 0; i < digits.length(); i++) {
            char c = digits.charAt(i);
            if (c < '0' || c > '9') return MALFORMED;
            value = value > (Long.MAX_VALUE - 9) / 10 ? Long.MAX_VALUE : value * 10 + (c - '0');
        }
        return value;
    }

    /**
     * A byte range of a response body.
     *
     * @param start offset of the first byte
     * @param length length in bytes, at least 1
     */
    public record BodyRange(long start, long length) {
        public BodyRange {
            if (start < 0 || length < 1)
                throw new IllegalArgumentException("invalid range: length " + length + ", start " + start);
        }

        /** Returns the {@code Content-Range} value for a body of {@code total} bytes. */
        String contentRange(long total) {
            return "bytes " + start + "-" + (start + length - 1) + "/" + total;
        }
    }
}
