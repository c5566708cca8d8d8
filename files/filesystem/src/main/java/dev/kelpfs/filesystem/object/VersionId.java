package dev.kelpfs.filesystem.object;

import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Version IDs, which consist of 16 hex digits of timestamp and 16 random ones. The timestamp is reversed so that the
 * newest version sorts first in its directory. Early SeaweedFS releases wrote it unreversed. Stateless.
 *
 * <p>Source: docs/protocol/s3.md, Versions on the filer.
 */
public final class VersionId {
    /** The ID of a version written while versioning was off or suspended. */
    public static final String NULL = "null";

    /** Threshold that separates plain timestamps (below) from reversed ones (above). Valid until the year 2116. */
    private static final long FIRST_REVERSED = 0x4000000000000000L;

    private static final int TIME_DIGITS = 16;
    private static final Pattern ID = Pattern.compile("[0-9A-Za-z._+=-]{20,200}");

    private VersionId() {}

    /**
     * Creates an ID.
     *
     * @param nanos nanoseconds since the epoch
     * @param isReversed whether to reverse the timestamp
     */
    public static String of(long nanos, long random, boolean isReversed) {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(isReversed ? Long.MAX_VALUE - nanos : nanos) + hex.toHexDigits(random);
    }

    /** Returns whether a string is a well-formed version ID, from this or another S3 server. */
    public static boolean isValid(String text) {
        return text.equals(NULL) || ID.matcher(text).matches();
    }

    /** Returns whether an ID has a reversed timestamp. */
    public static boolean isReversed(String id) {
        OptionalLong number = number(id);
        return number.isPresent() && number.getAsLong() > FIRST_REVERSED;
    }

    /** Returns an ID's timestamp in nanoseconds since the epoch, or empty if the ID has another format. */
    public static OptionalLong nanos(String id) {
        OptionalLong number = number(id);
        if (number.isEmpty() || number.getAsLong() <= FIRST_REVERSED) return number;
        return OptionalLong.of(Long.MAX_VALUE - number.getAsLong());
    }

    private static OptionalLong number(String id) {
        if (id.length() != 2 * TIME_DIGITS || !id.chars().allMatch(HexFormat::isHexDigit)) return OptionalLong.empty();
        long number = HexFormat.fromHexDigitsToLong(id, 0, TIME_DIGITS);
        return number < 0 ? OptionalLong.empty() : OptionalLong.of(number);
    }
}
