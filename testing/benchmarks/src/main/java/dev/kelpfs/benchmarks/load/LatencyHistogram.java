package dev.kelpfs.benchmarks.load;

/**
 * A log-linear latency histogram: bucket width grows with the value, so percentiles have a relative error of at most
 * 1/64. Not thread-safe: use one per thread, and merge them with {@link #add} at the end.
 */
final class LatencyHistogram {
    private static final int SUB_BITS = 6;
    private static final int SUB_COUNT = 1 << SUB_BITS;

    private final long[] counts = new long[(Long.SIZE - SUB_BITS) * SUB_COUNT];
    private long total;

    void record(long nanos) {
        counts[bucketOf(Math.max(0, nanos))]++;
        total++;
    }

    void add(LatencyHistogram other) {
        for (int i = 0; i < counts.length; i++) counts[i] += other.counts[i];
        total += other.total;
    }

    long count() {
        return total;
    }

    /**
     * Returns the upper bound of the bucket that contains the given quantile (0 to 1), or 0 if the histogram is empty.
     */
    long percentile(double quantile) {
        long rank = Math.max(1, (long) Math.ceil(quantile * total));
        long seen = 0;
        for (int i = 0; i < counts.length; i++) {
            seen += counts[i];
            if (seen >= rank) return lastValueOf(i);
        }
        return 0;
    }

    private static int bucketOf(long value) {
        if (value < SUB_COUNT) return (int) value;
        int shift = Long.SIZE - 1 - Long.numberOfLeadingZeros(value) - SUB_BITS;
        return (shift + 1) * SUB_COUNT + (int) (value >>> shift) - SUB_COUNT;
    }

    private static long lastValueOf(int bucket) {
        if (bucket < SUB_COUNT) return bucket;
        int shift = bucket / SUB_COUNT - 1;
        long first = (long) (SUB_COUNT + bucket % SUB_COUNT) << shift;
        return first + (1L << shift) - 1;
    }
}
