package dev.kelpfs.http;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * Formats and parses fixed-format HTTP dates, such as {@code Sun, 06 Nov 1994 08:49:37 GMT}, with second precision.
 *
 * <p>Source: docs/protocol/volume-server.md, Reading a file; RFC 9110, 5.6.7.
 */
public final class HttpDates {
    private static final List<String> DAYS = List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
    private static final List<String> MONTHS =
            List.of("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec");
    private static final String LAYOUT = "ddd, 00 mmm 0000 00:00:00 GMT";
    private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("+10000-01-01T00:00:00Z");

    private HttpDates() {}

    /**
     * Formats a time.
     *
     * @throws IllegalArgumentException if the year does not fit in four digits
     */
    public static String format(Instant time) {
        if (time.isBefore(FIRST) || !time.isBefore(END)) {
            throw new IllegalArgumentException("the year of an HTTP date must be between 0 and 9999, got " + time);
        }
        LocalDateTime utc = LocalDateTime.ofInstant(time, ZoneOffset.UTC);
        StringBuilder out = new StringBuilder(LAYOUT.length());
        out.append(DAYS.get(utc.getDayOfWeek().ordinal())).append(", ");
        digits(out, utc.getDayOfMonth(), 2)
                .append(' ')
                .append(MONTHS.get(utc.getMonthValue() - 1))
                .append(' ');
        digits(out, utc.getYear(), 4).append(' ');
        digits(out, utc.getHour(), 2).append(':');
        digits(out, utc.getMinute(), 2).append(':');
        return digits(out, utc.getSecond(), 2).append(" GMT").toString();
    }

    /** Parses the fixed format, or returns empty for anything else. The weekday need not match the date. */
    public static Optional<Instant> parse(CharSequence text) {
        if (text.length() != LAYOUT.length() || !hasLayout(text)) return Optional.empty();
        String day = text.subSequence(0, 3).toString();
        int month = MONTHS.indexOf(text.subSequence(8, 11).toString());
        if (!DAYS.contains(day) || month < 0) return Optional.empty();
        try {
            return Optional.of(LocalDateTime.of(
                            number(text, 12, 16),
                            month + 1,
                            number(text, 5, 7),
                            number(text, 17, 19),
                            number(text, 20, 22),
                            number(text, 23, 25))
                    .toInstant(ZoneOffset.UTC));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the text matches the layout, where 0 stands for a digit, d and m for letters, and all else is
     * literal.
     */
    private static boolean hasLayout(CharSequence text) {
        for (int i = 0; i < LAYOUT.length(); i++) {
            char layoutChar = LAYOUT.charAt(i);
            char c = text.charAt(i);
            boolean fits = switch (layoutChar) {
                case '0' -> c >= '0' && c <= '9';
                case 'd', 'm' -> true;
                default -> c == layoutChar;
            };
            if (!fits) return false;
        }
        return true;
    }

    private static int number(CharSequence text, int start, int end) {
        return Integer.parseInt(text, start, end, 10);
    }

    private static StringBuilder digits(StringBuilder out, int value, int count) {
        String text = Integer.toString(value);
        for (int i = text.length(); i < count; i++) out.append('0');
        return out.append(text);
    }
}
