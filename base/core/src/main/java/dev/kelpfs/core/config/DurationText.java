package dev.kelpfs.core.config;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;

/**
 * Parses and formats durations as used in flags and configuration files: a sequence of numbers with units, such as
 * {@code 1h30m}, {@code 1.5s} or {@code -300ms}. Valid units are ns, us, µs, ms, s, m and h; a bare {@code 0} is also
 * allowed.
 *
 * <p>Source: docs/protocol/command-line.md, Flag syntax.
 */
// Avoids BigDecimal, because loading that class would add several milliseconds to every startup.
public final class DurationText {
    private static final Map<String, Long> NANOS_PER_UNIT = Map.of(
            "ns", 1L,
            "us", 1_000L,
            "\u00b5s", 1_000L,
            "\u03bcs", 1_000L,
            "ms", 1_000_000L,
            "s", 1_000_000_000L,
            "m", 60_000_000_000L,
            "h", 3_600_000_000_000L);

    private static final long NANOS_PER_MICRO = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private DurationText() {}

    /**
     * Parses a duration.
     *
     * @throws IllegalArgumentException if the text is not a duration or overflows 64 bits of nanoseconds; the message
     *     shows the expected form
     */
    public static Duration parse(String text) {
        boolean signed = text.startsWith("-") || text.startsWith("+");
        String rest = signed ? text.substring(1) : text;
        if (rest.equals("0")) return Duration.ZERO;
        if (rest.isEmpty()) throw bad(text);
        BigInteger nanos = BigInteger.ZERO;
        int at = 0;
        while (at < rest.length()) {
            int unitAt = endOf(rest, at, true);
            int next = endOf(rest, unitAt, false);
            Long unit = NANOS_PER_UNIT.get(rest.substring(unitAt, next));
            if (unit == null) throw bad(text);
            nanos = nanos.add(nanos(rest.substring(at, unitAt), unit, text));
            at = next;
        }
        try {
            long whole = nanos.longValueExact();
            return Duration.ofNanos(text.startsWith("-") ? -whole : whole);
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("duration \"" + text + "\" exceeds 292 years", e);
        }
    }

    /**
     * Formats a duration as shown in help output: {@code 300ms}, {@code 10s}, {@code 1m0s}, {@code 24h0m0s},
     * {@code 0s}.
     */
    public static String of(Duration duration) {
        long nanos = duration.toNanos();
        if (nanos == 0) return "0s";
        String sign = nanos < 0 ? "-" : "";
        nanos = Math.abs(nanos);
        if (nanos < NANOS_PER_MICRO) return sign + nanos + "ns";
        if (nanos < NANOS_PER_MILLI) return sign + decimal(nanos, NANOS_PER_MICRO) + "\u00b5s";
        if (nanos < NANOS_PER_SECOND) return sign + decimal(nanos, NANOS_PER_MILLI) + "ms";
        long minutes = nanos / (60 * NANOS_PER_SECOND);
        String seconds = decimal(nanos % (60 * NANOS_PER_SECOND), NANOS_PER_SECOND) + "s";
        if (minutes == 0) return sign + seconds;
        if (minutes < 60) return sign + minutes + "m" + seconds;
        return sign + minutes / 60 + "h" + minutes % 60 + "m" + seconds;
    }

    private static int endOf(String text, int from, boolean digits) {
        int at = from;
        while (at < text.length() && isNumberPart(text.charAt(at)) == digits) at++;
        return at;
    }

    private static boolean isNumberPart(char c) {
        return (c >= '0' && c <= '9') || c == '.';
    }

    /** Converts a number of units to nanoseconds, rounded down. */
    private static BigInteger nanos(String number, long unit, String whole) {
        int point = number.indexOf('.');
        String digits = point < 0 ? number : number.substring(0, point) + number.substring(point + 1);
        if (digits.isEmpty() || digits.indexOf('.') >= 0) throw bad(whole);
        BigInteger nanos = new BigInteger(digits).multiply(BigInteger.valueOf(unit));
        return point < 0 ? nanos : nanos.divide(BigInteger.TEN.pow(digits.length() - point));
    }

    /**
     * Formats nanoseconds as a decimal number of units.
     *
     * @param unit nanoseconds per unit; a power of ten
     */
    private static String decimal(long nanos, long unit) {
        long rest = nanos % unit;
        if (rest == 0) return Long.toString(nanos / unit);
        String digits = Long.toString(unit + rest).substring(1);
        int end = digits.length();
        while (digits.charAt(end - 1) == '0') end--;
        return nanos / unit + "." + digits.substring(0, end);
    }

    private static IllegalArgumentException bad(String text) {
        return new IllegalArgumentException(
                "invalid duration \"" + text + "\"; expected a value such as 300ms, 10s or 1h30m");
    }
}
