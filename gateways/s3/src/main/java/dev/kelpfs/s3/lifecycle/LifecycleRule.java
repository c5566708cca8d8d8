package dev.kelpfs.s3.lifecycle;

import dev.kelpfs.s3.object.ObjectTags;
import dev.kelpfs.s3.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One rule. Immutable; every method is pure.
 *
 * @param filter the objects to which it applies
 * @param abortDays after which unfinished uploads are deleted; 0 for never
 * @param transitions at most one for each storage class, apart for the latest versions and for others
 * @param day how long one is; shorter while operators try what their rules do
 */
record LifecycleRule(
        String id, boolean isEnabled, Filter filter, Expiration expiration, Noncurrent noncurrent, long abortDays,
        List<Transition> transitions, Duration day) {
    LifecycleRule {
        transitions = List.copyOf(transitions);
    }

    LifecycleRule withDay(Duration changed) {
        return new LifecycleRule(id, isEnabled, filter, expiration, noncurrent, abortDays, transitions, changed);
    }

    /**
     * When the latest versions expire.
     *
     * @param days after which they do; 0 for never
     * @param date from which on they do
     * @param removesMarkers whether delete markers are removed as soon as no other version is left
     */
    record Expiration(long days, Optional<Instant> date, boolean removesMarkers) {
        static final Expiration NEVER = new Expiration(0, Optional.empty(), false);
    }

    /**
     * When the versions expire that are not the latest.
     *
     * @param days after which they do, counted from when the next version was written; 0 for at once
     * @param kept number of the newest ones that stay in any case
     */
    record Noncurrent(long days, long kept) {
        static final Noncurrent NEVER = new Noncurrent(0, 0);
    }

    /**
     * The objects to which a rule applies: those that match all conditions.
     *
     * @param moreThan bytes that an object must have more than; -1 for any
     * @param lessThan bytes that it must have less than
     * @param isOldForm whether the document has the prefix in the rule itself
     */
    record Filter(String prefix, Map<String, String> tags, long moreThan, long lessThan, boolean isOldForm) {
        Filter {
            tags = Map.copyOf(tags);
        }

        boolean matches(StoredObject object) {
            return object.key().startsWith(prefix) && object.bytes() > moreThan && object.bytes() < lessThan
                    && ObjectTags.of(object.entry().getExtendedMap()).entrySet().containsAll(tags.entrySet());
        }
    }

    boolean expires(StoredObject object, Instant now) {
        return expiry(object).filter(end -> !now.isBefore(end)).isPresent();
    }

    /** When the latest version expires; empty if it does not by this rule. */
    Optional<Instant> expiry(StoredObject object) {
        if (!isEnabled || !filter.matches(object)) return Optional.empty();
        return expiration.days > 0 ? Optional.of(end(object.modified(), expiration.days, day)) : expiration.date;
    }

    /** Whether to remove a delete marker that is the only version of its object. */
    boolean removes(StoredObject marker, Instant now) {
        return (isEnabled && expiration.removesMarkers && filter.matches(marker)) || expires(marker, now);
    }

    /**
     * Whether a version expires that is not the latest.
     *
     * @param since when the next version was written
     * @param newer number of versions between this one and the latest
     */
    boolean expires(StoredObject version, Instant since, long newer, Instant now) {
        return isEnabled && !noncurrent.equals(Noncurrent.NEVER) && newer >= noncurrent.kept && filter.matches(version)
                && (noncurrent.days == 0 || !now.isBefore(end(since, noncurrent.days, day)));
    }

    /** The storage class that a version should have by now; empty if the rule does not say. Parameters as of {@link Transition#isDue}. */
    Optional<String> storageClass(StoredObject version, boolean isLatest, Instant since, long newer, Instant now) {
        if (!isEnabled || transitions.isEmpty() || !filter.matches(version) || !Transition.isWorthwhile(version, filter)) {
            return Optional.empty();
        }
        return transitions.stream().filter(each -> each.isDue(isLatest, since, newer, now, day)).map(Transition::storageClass)
                .reduce((one, other) -> Transition.isColder(other, one) ? other : one);
    }

    boolean aborts(String key, Instant begun, Instant now) {
        return isEnabled && abortDays > 0 && key.startsWith(filter.prefix) && !now.isBefore(end(begun, abortDays, day));
    }

    /** As in S3, the time is rounded up to the next midnight (UTC). Days of any length are counted from that of 1970. */
    static Instant end(Instant begin, long days, Duration day) {
        long seconds = day.toSeconds();
        long exact = begin.getEpochSecond() + (begin.getNano() > 0 ? 1 : 0);
        return Instant.ofEpochSecond((Math.ceilDiv(exact, seconds) + days) * seconds);
    }
}
