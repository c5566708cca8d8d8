package dev.kelpfs.s3.lifecycle;

import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.object.ObjectTags;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A lifecycle rule. Immutable; no method has side effects.
 *
 * @param filter the objects that the rule applies to
 * @param abortDays the days after which incomplete uploads are aborted; 0 for never
 * @param transitions at most one per storage class, separately for current and noncurrent versions
 * @param day the length of a day, which can be shortened to test rules
 */
record LifecycleRule(
        String id,
        boolean isEnabled,
        Filter filter,
        Expiration expiration,
        Noncurrent noncurrent,
        long abortDays,
        List<Transition> transitions,
        Duration day) {
    LifecycleRule {
        transitions = List.copyOf(transitions);
    }

    LifecycleRule withDay(Duration changed) {
        return new LifecycleRule(id, isEnabled, filter, expiration, noncurrent, abortDays, transitions, changed);
    }

    /**
     * The expiration of current versions.
     *
     * @param days the age at which they expire; 0 for never
     * @param date the date from which they expire
     * @param removesMarkers whether a delete marker is removed once it is the only remaining version
     */
    record Expiration(long days, Optional<Instant> date, boolean removesMarkers) {
        static final Expiration NEVER = new Expiration(0, Optional.empty(), false);
    }

    /**
     * The expiration of noncurrent versions.
     *
     * @param days the number of days after becoming noncurrent that a version expires; 0 for immediately
     * @param kept the number of newest noncurrent versions that are always retained
     */
    record Noncurrent(long days, long kept) {
        static final Noncurrent NEVER = new Noncurrent(0, 0);
    }

    /**
     * Selects the objects that match all of its conditions.
     *
     * @param moreThan the exclusive minimum size in bytes; -1 for none
     * @param lessThan the exclusive maximum size in bytes
     * @param isLegacy whether the rule uses the legacy top-level {@code Prefix} element instead of {@code Filter}
     */
    record Filter(String prefix, Map<String, String> tags, long moreThan, long lessThan, boolean isLegacy) {
        Filter {
            tags = Map.copyOf(tags);
        }

        boolean matches(StoredObject object) {
            return object.key().startsWith(prefix)
                    && object.bytes() > moreThan
                    && object.bytes() < lessThan
                    && ObjectTags.of(object.entry().getExtendedMap()).entrySet().containsAll(tags.entrySet());
        }
    }

    boolean expires(StoredObject object, Instant now) {
        return expiry(object).filter(end -> !now.isBefore(end)).isPresent();
    }

    /** Returns when the current version expires, or empty if this rule does not expire it. */
    Optional<Instant> expiry(StoredObject object) {
        if (!isEnabled || !filter.matches(object)) return Optional.empty();
        return expiration.days > 0 ? Optional.of(end(object.arrived(), expiration.days, day)) : expiration.date;
    }

    /** Returns whether to remove a delete marker that is the only version of its object. */
    boolean removes(StoredObject marker, Instant now) {
        return (isEnabled && expiration.removesMarkers && filter.matches(marker)) || expires(marker, now);
    }

    /**
     * Returns whether a noncurrent version has expired.
     *
     * @param since when the next version was written
     * @param newer the number of versions between this one and the current one
     */
    boolean expires(StoredObject version, Instant since, long newer, Instant now) {
        return isEnabled
                && !noncurrent.equals(Noncurrent.NEVER)
                && newer >= noncurrent.kept
                && filter.matches(version)
                && (noncurrent.days == 0 || !now.isBefore(end(since, noncurrent.days, day)));
    }

    /**
     * Returns the storage class that a version should have by now, or empty if this rule specifies none. The parameters
     * are the same as for {@link Transition#isDue}.
     */
    Optional<String> storageClass(StoredObject version, boolean isLatest, Instant since, long newer, Instant now) {
        if (!isEnabled
                || transitions.isEmpty()
                || !filter.matches(version)
                || !Transition.isEligible(version, filter)) {
            return Optional.empty();
        }
        return transitions.stream()
                .filter(each -> each.isDue(isLatest, since, newer, now, day))
                .map(Transition::storageClass)
                .reduce((one, other) -> Transition.isColder(other, one) ? other : one);
    }

    boolean aborts(String key, Instant initiated, Instant now) {
        return isEnabled
                && abortDays > 0
                && key.startsWith(filter.prefix)
                && !now.isBefore(end(initiated, abortDays, day));
    }

    /**
     * Adds a number of days to a time and rounds up to the next midnight UTC, as S3 does. With a custom day length, day
     * boundaries are multiples of that length since the epoch.
     */
    static Instant end(Instant begin, long days, Duration day) {
        long seconds = day.toSeconds();
        long exact = begin.getEpochSecond() + (begin.getNano() > 0 ? 1 : 0);
        return Instant.ofEpochSecond((Math.ceilDiv(exact, seconds) + days) * seconds);
    }
}
