package dev.kelpfs.storage.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kelpfs.testkit.Seed;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SegmentAllocator;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Verifies that a failed allocation leaves the index unchanged, and that the index works again once memory is
 * available.
 */
class OutOfMemoryTest {
    /** Stands in for OutOfMemoryError, which would abort the test framework. */
    private static final class SimulatedOutOfMemoryError extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** Fails each allocation once. */
    private static final class FailingAllocator implements SegmentAllocator {
        private final Arena arena = Arena.ofAuto();
        private boolean rejected;
        private int rejections;

        @Override
        public MemorySegment allocate(long bytes, long alignment) {
            rejected = !rejected;
            if (!rejected) return arena.allocate(bytes, alignment);
            rejections++;
            throw new SimulatedOutOfMemoryError();
        }
    }

    @Test
    void failedInsertKeepsAllEntries() {
        SplittableRandom random = Seed.announced("OutOfMemoryTest").random();
        FailingAllocator memory = new FailingAllocator();
        Map<Long, Long> model = new HashMap<>();
        int failed = 0;
        assertThatExceptionOfType(SimulatedOutOfMemoryError.class)
                .isThrownBy(() -> new NeedleIndex(1, 0, new SlotStore(memory)));
        try (NeedleIndex index = new NeedleIndex(random.nextLong(), 0, new SlotStore(memory))) {
            for (int i = 1; i <= 60_000; i++) {
                long key = random.nextInt(3) == 0 ? random.nextLong() : i;
                long entry = IndexEntry.of(8L * i, random.nextInt(1000));
                while (!put(index, key, entry)) {
                    failed++;
                    assertMatches(model, index);
                }
                model.put(key, entry);
            }
            assertMatches(model, index);
        }
        assertThat(failed).isGreaterThan(60);
    }

    private static boolean put(NeedleIndex index, long key, long entry) {
        try {
            index.put(key, entry);
            return true;
        } catch (SimulatedOutOfMemoryError e) {
            return false;
        }
    }

    private static void assertMatches(Map<Long, Long> model, NeedleIndex index) {
        assertThat(index.count()).isEqualTo(model.size());
        for (var each : model.entrySet()) {
            if (index.find(each.getKey()) != each.getValue())
                throw new AssertionError("key " + each.getKey() + " is missing");
        }
        Map<Long, Long> visited = new HashMap<>();
        index.forEach(visited::put);
        assertThat(visited.equals(model)).isTrue();
    }

    @Test
    void constructorFailsOnFirstFailedAllocation() {
        FailingAllocator memory = new FailingAllocator();
        assertThatExceptionOfType(SimulatedOutOfMemoryError.class)
                .isThrownBy(() -> new NeedleIndex(1, 100_000, new SlotStore(memory)));
        assertThat(memory.rejections).isEqualTo(1);
    }
}
