package dev.kelpfs.s3.body;

/**
 * Computes the CRC of concatenated data from the CRCs of both parts and the length of the second. Appending zeros is a
 * linear map on the CRC, so {@code n} zeros take {@code log n} steps.
 */
final class CrcSums {
    private static final long CRC32 = 0xedb88320L;
    private static final long CRC32C = 0x82f63b78L;
    private static final long CRC64NVME = 0x9a6c9329ac4bc9b5L;

    private CrcSums() {}

    /**
     * Combines two CRCs.
     *
     * @param secondBytes the length of the data that {@code second} covers
     */
    static long combine(ChecksumAlgorithm algorithm, long first, long second, long secondBytes) {
        return switch (algorithm) {
            case CRC32 -> combine(CRC32, 32, first, second, secondBytes);
            case CRC32C -> combine(CRC32C, 32, first, second, secondBytes);
            case CRC64NVME -> combine(CRC64NVME, 64, first, second, secondBytes);
            case SHA1, SHA256 -> throw new IllegalArgumentException(algorithm + " checksums cannot be combined");
        };
    }

    private static long combine(long polynomial, int width, long first, long second, long secondBytes) {
        long[] zeros = oneZeroBit(polynomial, width);
        // Squaring three times turns the operator for one zero bit into the operator for one zero byte.
        for (int i = 0; i < 3; i++) zeros = squared(zeros);
        long combined = first;
        for (long remaining = secondBytes; remaining != 0; remaining >>>= 1) {
            if ((remaining & 1) != 0) combined = times(zeros, combined);
            zeros = squared(zeros);
        }
        return combined ^ second;
    }

    /** Returns the GF(2) matrix that appends one zero bit; column {@code i} is the image of bit {@code i}. */
    private static long[] oneZeroBit(long polynomial, int width) {
        long[] map = new long[width];
        map[0] = polynomial;
        for (int i = 1; i < width; i++) map[i] = 1L << (i - 1);
        return map;
    }

    private static long times(long[] map, long value) {
        long sum = 0;
        for (int i = 0; i < map.length; i++) {
            if ((value >>> i & 1) != 0) sum ^= map[i];
        }
        return sum;
    }

    private static long[] squared(long[] map) {
        long[] square = new long[map.length];
        for (int i = 0; i < map.length; i++) square[i] = times(map, map[i]);
        return square;
    }
}
