package dev.kelpfs.storage.index;

/** A keyed bijection on 64-bit values that distributes any key pattern evenly. It is collision-free and invertible. */
final class KeyScrambler {
    private static final long FIRST = 0xbf58476d1ce4e5b9L;
    private static final long FIRST_INVERSE = inverse(FIRST);
    private static final long SECOND = 0x94d049bb133111ebL;
    private static final long SECOND_INVERSE = inverse(SECOND);

    private final long secret;

    KeyScrambler(long secret) {
        this.secret = secret;
    }

    long scramble(long key) {
        long x = key ^ secret;
        x = (x ^ x >>> 32) * FIRST;
        x = (x ^ x >>> 29) * SECOND;
        return x ^ x >>> 32;
    }

    long restore(long scrambled) {
        long x = scrambled ^ scrambled >>> 32;
        x *= SECOND_INVERSE;
        x = x ^ x >>> 29 ^ x >>> 58;
        x *= FIRST_INVERSE;
        return (x ^ x >>> 32) ^ secret;
    }

    // Each Newton step doubles the number of correct low bits; an odd number is its own inverse modulo 8.
    private static long inverse(long odd) {
        long x = odd;
        for (int i = 0; i < 5; i++) x *= 2 - odd * x;
        return x;
    }
}
