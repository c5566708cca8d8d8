package dev.kelpfs.storage.vacuum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KeyCollectionTest {
    private static final int MOST = 1_000;

    private final KeyCollection keys = new KeyCollection(MOST);

    @Test
    void itHasEachKeyOnceInOrder() {
        SplittableRandom random = new SplittableRandom(5);
        TreeSet<Long> expected = new TreeSet<>();
        for (int i = 0; i < 20 * MOST; i++) {
            long key = random.nextInt(MOST) - MOST / 2;
            keys.add(key);
            expected.add(key);
        }
        assertThat(keys.sorted()).hasValueSatisfying(all -> assertThat(all).containsExactly(expected.toArray(Long[]::new)));
    }

    /** Regression: a vacuum that removed more than four million files succeeded but reported a failure. */
    @Test
    void withTooManyItHasNone() {
        for (int i = 0; i <= MOST; i++) keys.add(i);
        assertThat(keys.sorted()).isEmpty();
        for (int i = 0; i < 10 * MOST; i++) keys.add(i);
        assertThat(keys.sorted()).isEmpty();
    }

    @Test
    void afterItGaveUpItHasNone() {
        keys.add(1);
        keys.giveUp();
        keys.add(2);
        assertThat(keys.sorted()).isEmpty();
    }
}
