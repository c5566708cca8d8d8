package dev.kelpfs.master.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/** Chooses random items, each with a probability proportional to its weight. */
final class WeightedSampler {
    private WeightedSampler() {}

    /** Chooses one item. All weights must be positive. */
    static <T> T pickOne(List<T> items, ToLongFunction<T> weight, RandomGenerator random) {
        long total = items.stream().mapToLong(weight).sum();
        long drawn = random.nextLong(total);
        for (T item : items) {
            drawn -= weight.applyAsLong(item);
            if (drawn < 0) return item;
        }
        throw new IllegalStateException("weights changed during sampling");
    }

    /** Samples distinct items and returns them in the order drawn. */
    static <T> List<T> sample(List<T> items, int count, ToLongFunction<T> weight, RandomGenerator random) {
        List<T> remaining = new ArrayList<>(items);
        List<T> drawn = new ArrayList<>();
        while (drawn.size() < count) {
            T item = pickOne(remaining, weight, random);
            remaining.remove(item);
            drawn.add(item);
        }
        return drawn;
    }
}
