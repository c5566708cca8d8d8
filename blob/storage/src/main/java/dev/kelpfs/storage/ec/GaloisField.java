package dev.kelpfs.storage.ec;

/**
 * Arithmetic in GF(2^8) with the polynomial x^8+x^4+x^3+x^2+1. Elements are ints from 0 to 255, and addition is XOR.
 * Stateless.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Parity.
 */
final class GaloisField {
    static final int SIZE = 256;
    private static final int POLYNOMIAL = 0x11d;
    private static final int ORDER = SIZE - 1;

    private static final int[] POWERS = new int[2 * ORDER];
    private static final int[] LOGARITHMS = new int[SIZE];

    static {
        int power = 1;
        for (int exponent = 0; exponent < ORDER; exponent++) {
            POWERS[exponent] = power;
            POWERS[exponent + ORDER] = power;
            LOGARITHMS[power] = exponent;
            power <<= 1;
            if (power >= SIZE) power ^= POLYNOMIAL;
        }
    }

    private GaloisField() {}

    static int multiply(int one, int other) {
        if (one == 0 || other == 0) return 0;
        return POWERS[LOGARITHMS[one] + LOGARITHMS[other]];
    }

    /**
     * Returns the multiplicative inverse.
     *
     * @throws ArithmeticException for 0
     */
    static int invert(int element) {
        if (element == 0) throw new ArithmeticException("0 has no inverse");
        return POWERS[ORDER - LOGARITHMS[element]];
    }

    /** Returns {@code element} raised to {@code exponent}, where 0 raised to 0 is 1. */
    static int power(int element, int exponent) {
        if (exponent == 0) return 1;
        return element == 0 ? 0 : POWERS[LOGARITHMS[element] * exponent % ORDER];
    }
}
