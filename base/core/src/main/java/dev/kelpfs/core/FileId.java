package dev.kelpfs.core;

/**
 * Identifies a stored file by volume, key and cookie. The canonical form is {@code 3,01637037d6}: the volume id in
 * decimal, a comma, then the 12 bytes of key and cookie in lower-case hex, omitting the key's leading zero bytes.
 *
 * <p>Source: docs/protocol/disk-format.md, File ids.
 */
public record FileId(VolumeId volume, NeedleKey key, Cookie cookie) {
    /**
     * Maximum number of ids that a master assigns per request, and therefore the exclusive upper bound of an id's
     * {@code _delta} suffix.
     */
    public static final int MAX_COUNT = 10_000;

    private static final int COOKIE_DIGITS = 8;
    private static final int MAX_DIGITS = 24;
    private static final int MAX_DELTA_DIGITS = 4;

    /**
     * Parses {@code volume,keycookie} or {@code volume,keycookie_delta}.
     *
     * @throws IllegalArgumentException if the text is malformed; the message includes the expected form and the actual
     *     input
     */
    public static FileId parse(String text) {
        int comma = text.indexOf(',');
        if (comma <= 0) {
            throw new IllegalArgumentException(
                    "invalid file id \"" + text + "\"; expected a form such as 3,01637037d6");
        }
        return of(VolumeId.parse(text.substring(0, comma)), text.substring(comma + 1));
    }

    /**
     * Parses the part after the volume id: the key and cookie as 9 to 24 hex digits, the last 8 being the cookie,
     * optionally followed by {@code _delta}, a decimal number below {@link #MAX_COUNT} that is added to the key.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static FileId of(VolumeId volume, String keyCookie) {
        if (keyCookie.length() <= COOKIE_DIGITS) throw badKey(keyCookie, "must be longer than 8 characters");
        int underscore = keyCookie.lastIndexOf('_');
        String digits = underscore > 0 ? keyCookie.substring(0, underscore) : keyCookie;
        if (digits.length() <= COOKIE_DIGITS || digits.length() > MAX_DIGITS) {
            throw badKey(keyCookie, "must be 9 to 24 hex digits");
        }
        int split = digits.length() - COOKIE_DIGITS;
        NeedleKey key = new NeedleKey(hex(digits, 0, split, keyCookie));
        Cookie cookie = new Cookie((int) hex(digits, split, digits.length(), keyCookie));
        if (underscore > 0 && underscore + 1 < keyCookie.length()) {
            key = key.plus(delta(keyCookie, underscore + 1));
        }
        return new FileId(volume, key, cookie);
    }

    /** Returns the key and cookie in canonical form, without the volume id. */
    public String keyCookie() {
        String hex = key.toString();
        if (key.bits() == 0) return cookie.toString();
        return (hex.length() % 2 == 0 ? hex : "0" + hex) + cookie;
    }

    /** Returns the canonical form. */
    @Override
    public String toString() {
        return volume + "," + keyCookie();
    }

    private static long hex(String text, int from, int to, String input) {
        long value = 0;
        for (int i = from; i < to; i++) {
            int digit = hexDigit(text.charAt(i));
            if (digit < 0) throw badKey(input, "'" + text.charAt(i) + "' is not a hex digit");
            value = value << 4 | digit;
        }
        return value;
    }

    private static int hexDigit(char c) {
        if (c >= '0' && c <= '9') return c - '0';
        if (c >= 'a' && c <= 'f') return c - 'a' + 10;
        if (c >= 'A' && c <= 'F') return c - 'A' + 10;
        return -1;
    }

    private static long delta(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < '0' || c > '9') throw badKey(text, "the suffix after the underscore must be a decimal number");
        }
        int firstDigit = from;
        while (firstDigit < text.length() - 1 && text.charAt(firstDigit) == '0') firstDigit++;
        if (text.length() - firstDigit <= MAX_DELTA_DIGITS) return Long.parseLong(text, firstDigit, text.length(), 10);
        throw badKey(
                text,
                "the suffix after the underscore must be less than " + MAX_COUNT
                        + ", the maximum number of ids per assign request");
    }

    private static IllegalArgumentException badKey(String text, String reason) {
        return new IllegalArgumentException("bad key and cookie \"" + text + "\": " + reason);
    }
}
