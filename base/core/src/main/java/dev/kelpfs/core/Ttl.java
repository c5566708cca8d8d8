package dev.kelpfs.core;

import java.time.Duration;
import java.util.List;

/**
 * A TTL: a count from 1 to 255 and a unit, or none. Encoded as two bytes on disk (count, unit), as the u32
 * {@code count * 256 + unit} on the wire, and as text such as {@code 3m} or {@code 7d}.
 *
 * <p>Source: docs/protocol/disk-format.md, TTL.
 *
 * @param count 1 to 255, or 0 for no TTL
 */
public record Ttl(int count, Unit unit) {
    /** No TTL: files are kept until they are deleted. */
    public static final Ttl NONE = new Ttl(0, Unit.NONE);

    private static final int MAX_COUNT = 255;
    private static final int SECONDS_PER_MINUTE = 60;
    private static final List<Unit> LARGEST_FIRST = List.of(Unit.YEAR, Unit.MONTH, Unit.WEEK, Unit.DAY, Unit.HOUR);
    private static final List<Unit> SMALLEST_FIRST =
            List.of(Unit.MINUTE, Unit.HOUR, Unit.DAY, Unit.WEEK, Unit.MONTH, Unit.YEAR);

    /** TTL units, ordered by on-disk code. A month is 30 days and a year is 365. */
    public enum Unit {
        NONE("", 0),
        MINUTE("m", 1),
        HOUR("h", 60),
        DAY("d", 24 * 60),
        WEEK("w", 7 * 24 * 60),
        MONTH("M", 30 * 24 * 60),
        YEAR("y", 365 * 24 * 60);

        private final String letter;
        private final int minutes;

        Unit(String letter, int minutes) {
            this.letter = letter;
            this.minutes = minutes;
        }
    }

    public Ttl {
        if (count < 0 || count > MAX_COUNT)
            throw new IllegalArgumentException("ttl count must be between 0 and 255, got " + count);
        if (count == 0 || unit == Unit.NONE) {
            count = 0;
            unit = Unit.NONE;
        }
    }

    /**
     * Parses a TTL such as {@code 90m} or {@code 7d}. A bare number means minutes; the empty string and 0 mean no TTL.
     * The result uses the largest unit that represents it exactly, or else is rounded up in the smallest unit that
     * fits, so a file never expires early. (SeaweedFS rounds down.)
     *
     * @throws IllegalArgumentException if the count is not a number, the unit is not one of m h d w M y, or the TTL
     *     exceeds 255 years
     */
    public static Ttl parse(String text) {
        if (text.isEmpty()) return NONE;
        char last = text.charAt(text.length() - 1);
        boolean bare = last >= '0' && last <= '9';
        String digits = bare ? text : text.substring(0, text.length() - 1);
        long count;
        try {
            if (digits.isEmpty() || digits.charAt(0) == '+') throw new NumberFormatException(digits);
            count = Long.parseLong(digits);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "ttl must be a number followed by one of m h d w M y (3m, 7d), got \"" + text + "\"", e);
        }
        Unit unit = bare ? Unit.MINUTE : unitOf(last, text);
        if (count < 0) throw new IllegalArgumentException("ttl must not be negative, got \"" + text + "\"");
        if (count > Integer.MAX_VALUE) throw tooLong(text);
        return ofMinutes(count * unit.minutes, text);
    }

    /**
     * Returns the shortest TTL of at least {@code seconds}, or no TTL for 0.
     *
     * @throws IllegalArgumentException if it is negative or exceeds 255 years
     */
    public static Ttl covering(long seconds) {
        if (seconds < 0) throw new IllegalArgumentException("ttl must not be negative, got " + seconds + " s");
        long minutes = -Math.floorDiv(-seconds, SECONDS_PER_MINUTE);
        if (minutes == 0) return NONE;
        for (Unit unit : SMALLEST_FIRST) {
            long count = -Math.floorDiv(-minutes, unit.minutes);
            if (count <= MAX_COUNT) return ofMinutes(count * unit.minutes, count + unit.letter);
        }
        throw tooLong(seconds + " s");
    }

    /** Decodes the two bytes in a superblock or record. As in SeaweedFS, an unknown unit means no TTL. */
    public static Ttl fromBytes(int count, int unitCode) {
        Unit[] units = Unit.values();
        int code = unitCode & 0xff;
        return code < units.length ? new Ttl(count & 0xff, units[code]) : NONE;
    }

    /** Decodes the wire form, {@code count * 256 + unit}. */
    public static Ttl fromWire(int value) {
        return fromBytes(value >>> 8, value);
    }

    public boolean isNone() {
        return count == 0;
    }

    /** Returns the on-disk code of the unit. */
    public int unitCode() {
        return unit.ordinal();
    }

    /** Returns the wire form. */
    public int toWire() {
        return count * 256 + unitCode();
    }

    /** Returns the TTL in minutes, or 0 if there is none. */
    public long minutes() {
        return (long) count * unit.minutes;
    }

    public Duration duration() {
        return Duration.ofMinutes(minutes());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Ttl that && toWire() == that.toWire();
    }

    @Override
    public int hashCode() {
        return toWire();
    }

    /** Returns the count and unit letter, or the empty string if there is no TTL. */
    @Override
    public String toString() {
        return isNone() ? "" : count + unit.letter;
    }

    private static Unit unitOf(char letter, String text) {
        for (Unit unit : SMALLEST_FIRST) {
            if (unit.letter.charAt(0) == letter) return unit;
        }
        throw new IllegalArgumentException("ttl unit must be one of m h d w M y, got \"" + text + "\"");
    }

    private static Ttl ofMinutes(long minutes, String text) {
        if (minutes == 0) return NONE;
        for (Unit unit : LARGEST_FIRST) {
            if (minutes % unit.minutes == 0 && minutes / unit.minutes <= MAX_COUNT) {
                return new Ttl((int) (minutes / unit.minutes), unit);
            }
        }
        for (Unit unit : SMALLEST_FIRST) {
            long count = -Math.floorDiv(-minutes, unit.minutes);
            if (count <= MAX_COUNT) return new Ttl((int) count, unit);
        }
        throw tooLong(text);
    }

    private static IllegalArgumentException tooLong(String text) {
        return new IllegalArgumentException("ttl must be at most 255 years, got \"" + text + "\"");
    }
}
