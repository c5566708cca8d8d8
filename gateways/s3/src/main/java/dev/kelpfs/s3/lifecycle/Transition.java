package dev.kelpfs.s3.lifecycle;

import dev.kelpfs.filesystem.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A storage class transition. Immutable.
 *
 * @param storageClass the target class
 * @param isNoncurrent whether it applies to noncurrent versions rather than the current one
 * @param days the days until the transition, counted from when the version was written or became noncurrent
 * @param date the date from which it applies, as an alternative to days
 * @param kept the number of newest noncurrent versions that are exempt
 */
record Transition(String storageClass, boolean isNoncurrent, long days, Optional<Instant> date, long kept) {
    /** Storage classes from hottest to coldest. Objects only transition in this direction. */
    private static final List<String> ORDER = List.of(
            "STANDARD", "STANDARD_IA", "INTELLIGENT_TIERING", "ONEZONE_IA", "GLACIER_IR", "GLACIER", "DEEP_ARCHIVE");

    private static final long MIN_BYTES = 128 << 10;

    /** Returns whether objects can transition to a storage class. */
    static boolean isValidTarget(String storageClass) {
        return ORDER.indexOf(storageClass) > 0;
    }

    /** Returns whether one storage class is colder than another. */
    static boolean isColder(String storageClass, String than) {
        return ORDER.indexOf(storageClass) > ORDER.indexOf(than);
    }

    /**
     * Returns whether this transition is due for a version.
     *
     * @param since when the version was written or became noncurrent
     * @param newer the number of versions between this one and the current one
     * @param day the length of a day
     */
    boolean isDue(boolean isLatest, Instant since, long newer, Instant now, Duration day) {
        if (isLatest == isNoncurrent || newer < kept) return false;
        return date.map(begin -> !now.isBefore(begin))
                .orElseGet(() -> !now.isBefore(LifecycleRule.end(since, days, day)));
    }

    /**
     * Returns whether a version is large enough to transition. As in S3, small objects are exempt unless the rule's
     * filter specifies a size.
     */
    static boolean isEligible(StoredObject version, LifecycleRule.Filter filter) {
        return version.bytes() >= MIN_BYTES || filter.moreThan() >= 0 || filter.lessThan() < Long.MAX_VALUE;
    }
}
