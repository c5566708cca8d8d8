package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks both maps against a JDK map under random changes. */
class VolumeMapsTest {
    private static final int CHANGES = 4_000;

    @Test
    void behaveLikeJdkMap() {
        Random random = new Random(CHANGES);
        for (int range : new int[] {4, 100, 3_000, Integer.MAX_VALUE}) {
            VolumeMap<String> hashed = new VolumeMap<>();
            SortedVolumeMap<String> sorted = new SortedVolumeMap<>();
            TreeMap<Integer, String> expected = new TreeMap<>(Integer::compareUnsigned);
            for (int change = 0; change < CHANGES; change++) {
                // Half of the ids are above 2^31. The maps grow at first and shrink toward the end.
                int id = random.nextInt(range) * (random.nextBoolean() ? 1 : -1);
                if (random.nextInt(CHANGES) > change) {
                    String value = id + " " + change;
                    hashed.put(id, value);
                    sorted.put(id, value);
                    expected.put(id, value);
                } else {
                    int gone = expected.isEmpty() || random.nextBoolean() ? id : expected.firstKey();
                    hashed.remove(gone);
                    sorted.remove(gone);
                    expected.remove(gone);
                }
                // Avoid assertThat here: it would dominate the run time.
                boolean equal = Objects.equals(hashed.get(id), expected.get(id))
                        && Objects.equals(sorted.get(id), expected.get(id))
                        && hashed.size() == expected.size();
                if (!equal) assertEqual(hashed, sorted, expected);
                if (change % 250 == 0) assertEqual(hashed, sorted, expected);
            }
            assertEqual(hashed, sorted, expected);
        }
    }

    private static void assertEqual(
            VolumeMap<String> hashed, SortedVolumeMap<String> sorted, TreeMap<Integer, String> expected) {
        assertThat(hashed.values()).containsExactlyInAnyOrderElementsOf(expected.values());
        assertThat(expected.keySet().stream().map(hashed::get)).containsExactlyElementsOf(expected.values());
        assertThat(hashed.size()).isEqualTo(expected.size());
        assertThat(sorted.values()).containsExactlyElementsOf(expected.values());
        assertThat(sorted.ids())
                .containsExactly(expected.keySet().stream().mapToInt(id -> id).toArray());
    }
}
