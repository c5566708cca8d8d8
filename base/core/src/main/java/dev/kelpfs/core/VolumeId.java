package dev.kelpfs.core;

/**
 * A volume id: an unsigned 32-bit number that is never reused within a cluster.
 *
 * @param bits the id; must be read as unsigned, for example through {@link #value()}
 */
public record VolumeId(int bits) implements Comparable<VolumeId> {
    /** Returns the id as a non-negative number. */
    public long value() {
        return Integer.toUnsignedLong(bits);
    }

    /**
     * Parses decimal digits as SeaweedFS does: the number must fit in 64 bits, and its low 32 bits are the id.
     *
     * @throws IllegalArgumentException if the text is empty, contains a non-digit, or does not fit in 64 bits
     */
    public static VolumeId parse(String text) {
        if (!isDecimal(text))
            throw new IllegalArgumentException("volume id must be decimal digits, got \"" + text + "\"");
        try {
            return new VolumeId((int) Long.parseUnsignedLong(text));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("volume id does not fit in 64 bits: " + text, e);
        }
    }

    private static boolean isDecimal(String text) {
        if (text.isEmpty()) return false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < '0' || c > '9') return false;
        }
        return true;
    }

    @Override
    public int compareTo(VolumeId other) {
        return Integer.compareUnsigned(bits, other.bits);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VolumeId that && bits == that.bits;
    }

    @Override
    public int hashCode() {
        return bits;
    }

    @Override
    public String toString() {
        return Integer.toUnsignedString(bits);
    }
}
