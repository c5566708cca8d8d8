package dev.kelpfs.storage.vacuum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KeyCollectionTest {
    private static final int MAX_KEYS = 1_000;

    private final KeyCollection keys = new KeyCollection(MAX_KEYS);

    @Test
    void returnsDistinctKeysInOrder() {
        SplittableRandom random = new SplittableRandom(5);
        TreeSet<Long> expected = new TreeSet<>();
        for (int i = 0; i < 20 * MAX_KEYS; i++) {
            long key = random.nextInt(MAX_KEYS) - MAX_KEYS / 2;
            keys.add(key);
            expected.add(key);
        }
        assertThat(keys.sorted())
                .hasValueSatisfying(all -> assertThat(all).containsExactly(expected.toArray(Long[]::new)));
    }

    /** Regression: a vacuum that removed more than four million files succeeded but reported a failure. */
    @Test
    void isEmptyAfterOverflow() {
        for (int i = 0; i <= MAX_KEYS; i++) keys.add(i);
        assertThat(keys.sorted()).isEmpty();
        for (int i = 0; i < 10 * MAX_KEYS; i++) keys.add(i);
        assertThat(keys.sorted()).isEmpty();
    }

    @Test
    void isEmptyAfterGivingUp() {
        keys.add(1);
        keys.invalidate();
        keys.add(2);
        assertThat(keys.sorted()).isEmpty();
    }
}
