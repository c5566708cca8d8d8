package dev.kelpfs.core;

/**
 * The key of a needle within its volume: an unsigned 64-bit number. Key 0 is never assigned.
 *
 * @param bits the key; must be compared and printed as unsigned
 */
public record NeedleKey(long bits) implements Comparable<NeedleKey> {
    /**
     * Returns this key plus {@code delta}, for paths of the form {@code fid_delta}.
     *
     * @throws IllegalArgumentException if the sum overflows 64 bits
     */
    public NeedleKey plus(long delta) {
        long sum = bits + delta;
        if (Long.compareUnsigned(sum, bits) < 0) {
            throw new IllegalArgumentException(
                    "key " + Long.toUnsignedString(bits) + " + " + Long.toUnsignedString(delta) + " overflows 64 bits");
        }
        return new NeedleKey(sum);
    }

    @Override
    public int compareTo(NeedleKey other) {
        return Long.compareUnsigned(bits, other.bits);
    }

    /** Returns the key as unsigned lower-case hex. */
    @Override
    public String toString() {
        return Long.toHexString(bits);
    }
}
