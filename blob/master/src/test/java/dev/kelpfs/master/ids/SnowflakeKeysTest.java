package dev.kelpfs.master.ids;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class SnowflakeKeysTest {
    private static final Instant START = Instant.parse("2026-12-18T00:00:00Z");
    /** 508,717,025,343 ms after the snowflake epoch, node 5, sequence 0. */
    private static final long FIRST = 2_133_713_854_264_266_752L;

    private static final long MILLI = 1L << 22;

    private Instant now = START;
    private final SnowflakeKeys keys = new SnowflakeKeys(5, () -> now);

    private Numbering.Block nextBlock(long mark) {
        long floor = keys.floor(mark);
        return keys.block(floor + 1, floor + keys.blockKeys());
    }

    @Test
    void keyEncodesTimeNodeAndSequence() {
        Numbering.Block block = nextBlock(0);
        assertThat(block.take(1)).isEqualTo(FIRST);
        assertThat(block.take(3)).isEqualTo(FIRST + 1);
        assertThat(block.take(1)).isEqualTo(FIRST + 4);
        now = START.plusMillis(7);
        assertThat(block.take(1)).isEqualTo(FIRST + 7 * MILLI);
        now = START.minusSeconds(3600);
        assertThat(block.take(1)).as("clock was set back").isEqualTo(FIRST + 7 * MILLI + 1);
    }

    @Test
    void rangeThatDoesNotFitStartsInNextMillisecond() {
        Numbering.Block block = nextBlock(0);
        assertThat(block.take(4000)).isEqualTo(FIRST);
        assertThat(block.take(97)).isEqualTo(FIRST + MILLI);
        assertThat(block.take(3999)).isEqualTo(FIRST + MILLI + 97);
        assertThat(block.take(10_000)).isEqualTo(FIRST + 2 * MILLI);
        assertThat(block.take(1)).isEqualTo(FIRST + 3 * MILLI);
    }

    @Test
    void blockExpiresAfterOneSecondAndNextStartsAboveMark() {
        Numbering.Block block = nextBlock(0);
        now = START.plusMillis(999);
        assertThat(block.take(1)).isEqualTo(FIRST + 999 * MILLI);
        now = START.plusMillis(1000);
        assertThat(block.take(1)).isEqualTo(Numbering.Block.EXHAUSTED);
        now = START;
        long mark = keys.floor(0) + keys.blockKeys();
        assertThat(nextBlock(mark).take(1)).isEqualTo(FIRST + 1000 * MILLI);
    }

    @Test
    void requestsNextBlockOnce() {
        Numbering.Block block = nextBlock(0);
        assertThat(block.shouldFetchNext(block.take(1), 1)).isFalse();
        now = START.plusMillis(600);
        assertThat(block.shouldFetchNext(block.take(1), 1)).isTrue();
        assertThat(block.shouldFetchNext(block.take(1), 1)).isFalse();
    }

    @Test
    void concurrentThreadsGetDifferentKeys() throws InterruptedException {
        SnowflakeKeys real = new SnowflakeKeys(1023, InstantSource.system());
        long floor = real.floor(0);
        Numbering.Block block = real.block(floor + 1, floor + 60 * real.blockKeys());
        Set<Long> seen = ConcurrentHashMap.newKeySet();
        List<Thread> takers = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            takers.add(Thread.ofPlatform().start(() -> {
                for (int n = 0; n < 20_000; n++) {
                    long first = block.take(2);
                    seen.add(first);
                    seen.add(first + 1);
                }
            }));
        }
        for (Thread taker : takers)
            assertThat(taker.join(Duration.ofSeconds(60))).isTrue();
        assertThat(seen).hasSize(4 * 20_000 * 2).doesNotContain(Numbering.Block.EXHAUSTED);
    }

    @Test
    void defaultNodeIdIsHashOfName() {
        assertThat(SnowflakeKeys.of(0, "localhost:9333", InstantSource.system()).node())
                .isEqualTo(934);
        assertThat(SnowflakeKeys.of(7, "localhost:9333", InstantSource.system()).node())
                .isEqualTo(7);
        assertThatThrownBy(() -> new SnowflakeKeys(1024, InstantSource.system()))
                .hasMessageContaining("between 0 and 1023, got 1024");
    }
}
