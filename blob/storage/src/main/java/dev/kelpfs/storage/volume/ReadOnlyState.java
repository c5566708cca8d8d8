package dev.kelpfs.storage.volume;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The set of reasons why a volume is read-only, which is empty for a writable volume. Immutable.
 *
 * @param reasons a human-readable explanation for each cause
 */
public record ReadOnlyState(Map<ReadOnlyCause, String> reasons) {
    static final ReadOnlyState WRITABLE = new ReadOnlyState(Map.of());

    public ReadOnlyState {
        EnumMap<ReadOnlyCause, String> copy = new EnumMap<>(ReadOnlyCause.class);
        copy.putAll(reasons);
        reasons = Collections.unmodifiableMap(copy);
    }

    ReadOnlyState with(ReadOnlyCause cause, String reason) {
        EnumMap<ReadOnlyCause, String> more = new EnumMap<>(ReadOnlyCause.class);
        more.putAll(reasons);
        more.put(cause, reason);
        return new ReadOnlyState(more);
    }

    ReadOnlyState without(ReadOnlyCause cause) {
        EnumMap<ReadOnlyCause, String> fewer = new EnumMap<>(ReadOnlyCause.class);
        fewer.putAll(reasons);
        fewer.remove(cause);
        return new ReadOnlyState(fewer);
    }

    public boolean isWritable() {
        return reasons.isEmpty();
    }

    public boolean has(ReadOnlyCause cause) {
        return reasons.containsKey(cause);
    }

    /** Returns why writes are rejected, or empty for a writable volume. */
    public Optional<String> writeRejection() {
        return reasons.values().stream().findFirst();
    }

    /** Returns why deletions are rejected, or empty if they are allowed. */
    public Optional<String> deleteRejection() {
        return rejection(ReadOnlyCause::deletesAllowed);
    }

    /** Returns the first reason whose cause does not allow an operation. */
    Optional<String> rejection(Predicate<ReadOnlyCause> allows) {
        return reasons.entrySet().stream()
                .filter(reason -> !allows.test(reason.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
