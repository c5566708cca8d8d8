package dev.kelpfs.repair.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplicaDifferencesTest {
    private static final Optional<Tombstones> NEVER_VACUUMED = Optional.of(Tombstones.NONE);

    private final NeedleIndex first = new NeedleIndex(1);
    private final NeedleIndex second = new NeedleIndex(2);

    @AfterEach
    void free() {
        first.close();
        second.close();
    }

    private static void store(NeedleIndex index, long key, int bodyBytes) {
        index.put(key, IndexEntry.of(8 * key, bodyBytes));
    }

    private static void delete(NeedleIndex index, long key) {
        index.put(key, IndexEntry.deleted(index.find(key)));
    }

    @Test
    void deletedFilesAreNotReportedAsMissing() {
        store(first, 1, 10);
        store(first, 2, 10);
        store(second, 2, 10);
        delete(second, 2);

        ReplicaDifferences differences = ReplicaDifferences.between(first, second, NEVER_VACUUMED);
        assertThat(differences.missing())
                .extracting(ReplicaDifferences.Row::keyBits)
                .containsExactly(1L);
        assertThat(differences.deleted()).isEmpty();
        assertThat(ReplicaDifferences.between(second, first, NEVER_VACUUMED).deleted())
                .extracting(ReplicaDifferences.Row::keyBits)
                .containsExactly(2L);
    }

    @Test
    void missingFilesAreAmbiguousAfterForeignVacuum() {
        store(first, 1, 10);

        ReplicaDifferences differences = ReplicaDifferences.between(first, second, Optional.empty());
        assertThat(differences.missing()).isEmpty();
        assertThat(differences.unclear()).isEqualTo(1);
    }

    @Test
    void differentSizeCountsAsChange() {
        store(first, 1, 10);
        store(second, 1, 11);
        store(first, 3, 5);
        store(second, 3, 5);

        ReplicaDifferences differences = ReplicaDifferences.between(first, second, NEVER_VACUUMED);
        assertThat(differences.changed())
                .extracting(ReplicaDifferences.Row::keyBits)
                .containsExactly(1L);
        assertThat(differences.missing()).isEmpty();
    }
}
