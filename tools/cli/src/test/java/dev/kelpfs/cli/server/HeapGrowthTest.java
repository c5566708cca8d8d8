package dev.kelpfs.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeapGrowthTest {
    private static final long HEADROOM = 100;

    /** A heap whose collections take simulated time. */
    private static final class Heap implements Ticker {
        private long live = 40;
        private long garbage;
        private long nanos;
        private long pauseNanos;
        private int collections;
        private final HeapGrowth policy = new HeapGrowth(() -> live + garbage, this::collect, this, HEADROOM);

        private void collect() {
            garbage = 0;
            nanos += pauseNanos;
            collections++;
        }

        /** Adds garbage once a second, and returns the peak size. */
        long run(int seconds, long garbagePerSecond) {
            long peak = 0;
            for (int second = 0; second < seconds; second++) {
                sleep(Duration.ofSeconds(1));
                garbage += garbagePerSecond;
                peak = Math.max(peak, live + garbage);
                policy.check();
            }
            return peak;
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void sleep(Duration time) {
            nanos += time.toNanos();
        }
    }

    private final Heap heap = new Heap();

    @Test
    void idleHeapIsNotCollected() {
        heap.run(1000, 0);

        assertThat(heap.collections).isZero();
    }

    @Test
    void smallHeapGrowsByItsHeadroom() {
        assertThat(heap.run(1000, 10)).isEqualTo(heap.live + HEADROOM);
    }

    @Test
    void fullYoungGenerationIsNotCollected() {
        long youngBytes = 400L << 20;
        HeapGrowth policy =
                new HeapGrowth(() -> heap.garbage, heap::collect, heap, HeapGrowth.headroomBytes(2, youngBytes));

        heap.garbage = youngBytes;
        policy.check();

        assertThat(heap.collections).isZero();
    }

    @Test
    void largeHeapDoubles() {
        heap.live = 1000;

        assertThat(heap.run(1000, 10)).isEqualTo(2000);
    }

    @Test
    void heapWithMuchLiveDataIsLeftToTheCollector() {
        heap.live = 1L << 30;
        heap.run(1, 0);
        int collections = heap.collections;

        heap.run(100, 1L << 30);

        assertThat(heap.collections).isEqualTo(collections);
    }

    @Test
    void longPausesTakeAtMostTwoPercentOfTheTime() {
        heap.pauseNanos = Duration.ofSeconds(1).toNanos();

        heap.run(4900, 1000);

        assertThat(heap.collections).isEqualTo(100);
    }
}
