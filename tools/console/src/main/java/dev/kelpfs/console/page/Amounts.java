package dev.kelpfs.console.page;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Formats sizes, counts and times for display. */
public final class Amounts {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneOffset.UTC);
    private static final String[] UNITS = {"bytes", "KB", "MB", "GB", "TB", "PB", "EB"};
    private static final int STEP = 1000;
    private static final int FEW = 10;
    private static final int TENTHS = 10;
    private static final int GROUP = 3;

    private Amounts() {}

    /** Formats a size in decimal units, e.g. {@code 1.2 TB}. */
    public static String bytes(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= STEP && unit < UNITS.length - 1) {
            value /= STEP;
            unit++;
        }
        if (unit == 0) return bytes == 1 ? "1 byte" : bytes + " bytes";
        long tenths = Math.round(value * TENTHS);
        return (value < FEW ? tenths / TENTHS + "." + tenths % TENTHS : Long.toString(Math.round(value))) + " "
                + UNITS[unit];
    }

    /** Formats a number with thousands separators, e.g. {@code 12,345}. */
    public static String grouped(long number) {
        // Avoids a formatter, since a page would need thousands of them.
        StringBuilder digits = new StringBuilder(Long.toString(number));
        for (int at = digits.length() - GROUP; at > (number < 0 ? 1 : 0); at -= GROUP) digits.insert(at, ',');
        return digits.toString();
    }

    /** Formats a count with its noun, e.g. {@code 1 volume} or {@code 3 volumes}. */
    public static String count(long number, String singular) {
        return grouped(number) + " " + singular + (number == 1 ? "" : "s");
    }

    /** Formats a time in UTC, to the minute. */
    public static String utc(Instant time) {
        return TIME.format(time);
    }

    /** Formats an approximate duration, e.g. {@code 3 minutes}, for use in {@code … ago} and {@code in about …}. */
    public static String span(Duration length) {
        long seconds = Math.max(0, length.toSeconds());
        if (seconds < 90) return count(seconds, "second");
        if (seconds < 90 * 60) return count((seconds + 30) / 60, "minute");
        if (seconds < 36 * 3600) return count((seconds + 1800) / 3600, "hour");
        return count((seconds + 43_200) / 86_400, "day");
    }
}
