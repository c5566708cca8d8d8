package dev.kelpfs.master.repair;

import dev.kelpfs.core.VolumeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Repairs in start order.
 *
 * @param due repairs to start now
 * @param later repairs that are postponed or not yet due
 */
record RepairOrder<T>(List<T> due, List<T> later) {
    RepairOrder {
        due = List.copyOf(due);
        later = List.copyOf(later);
    }

    /**
     * Returns this order with administrator overrides applied: prioritized volumes come first even if not yet due, and
     * postponed volumes are deferred.
     */
    RepairOrder<T> withOverrides(Function<T, VolumeId> volume, Set<VolumeId> first, Predicate<VolumeId> isPostponed) {
        List<T> now = new ArrayList<>();
        List<T> deferred = new ArrayList<>();
        Predicate<T> isFirst = repair -> first.contains(volume.apply(repair));
        Stream.concat(due.stream(), later.stream()).filter(isFirst).forEach(now::add);
        due.stream()
                .filter(isFirst.negate())
                .forEach(repair -> (isPostponed.test(volume.apply(repair)) ? deferred : now).add(repair));
        later.stream().filter(isFirst.negate()).forEach(deferred::add);
        return new RepairOrder<>(now, deferred);
    }

    List<PlannedRepair> planned(Function<T, PlannedRepair> mapper) {
        return Stream.concat(due.stream(), later.stream()).map(mapper).toList();
    }
}
