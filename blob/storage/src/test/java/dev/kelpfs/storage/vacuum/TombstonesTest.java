package dev.kelpfs.storage.vacuum;

import static dev.kelpfs.storage.vacuum.VacuumFixtures.FILES;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.VACUUM;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.bytes;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.delete;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.put;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.vacuum;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Verifies that tombstones retain the deletions that a vacuum removes from the index. */
class TombstonesTest {
    private static final byte[] CONTENT = {1, 2, 3};

    private final MemoryDisk disk;

    TombstonesTest() throws IOException {
        disk = VacuumFixtures.disk();
    }

    private Optional<TreeSet<Long>> tombstones(Volume volume) throws IOException {
        try (DiskFile dat = disk.open(FILES.dat(), Open.READ)) {
            return Tombstones.read(disk, FILES, dat, volume.stats().revision()).map(found -> {
                TreeSet<Long> keys = new TreeSet<>();
                found.forEach(keys::add);
                keys.forEach(key -> assertThat(found.contains(key)).isTrue());
                return keys;
            });
        }
    }

    @Test
    void deletionsOutliveSeveralVacuums() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        for (long key : new long[] {1, 2, 3, 4, -5}) put(volume, key, CONTENT);
        assertThat(tombstones(volume))
                .as("never vacuumed")
                .hasValueSatisfying(keys -> assertThat(keys).isEmpty());
        delete(volume, 2);
        delete(volume, -5);
        vacuum(volume);
        assertThat(tombstones(volume))
                .hasValueSatisfying(keys -> assertThat(keys).containsExactly(-5L, 2L));
        put(volume, 2, CONTENT);
        delete(volume, 3);
        vacuum(volume);
        assertThat(tombstones(volume))
                .as("2 was stored again")
                .hasValueSatisfying(keys -> assertThat(keys).containsExactly(-5L, 3L));
    }

    @Test
    void retainsDeletionsMadeDuringVacuum() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        put(volume, 1, CONTENT);
        put(volume, 2, CONTENT);
        VACUUM.compact(volume, CompactOptions.DEFAULT, VacuumFixtures.NO_OBSERVER);
        put(volume, 3, CONTENT);
        delete(volume, 3);
        delete(volume, 2);
        VACUUM.commit(volume);
        vacuum(volume);
        assertThat(tombstones(volume))
                .hasValueSatisfying(keys -> assertThat(keys).containsExactly(2L, 3L));
    }

    @Test
    void tombstonesAreUnknownAfterForeignVacuum() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        put(volume, 1, CONTENT);
        put(volume, 2, CONTENT);
        delete(volume, 1);
        vacuum(volume);
        volume.unmount(true);
        byte[] dat = bytes(disk, FILES.dat());
        dat[5]++;
        write(disk, FILES.dat(), dat);
        Volume opened = VacuumFixtures.open(disk);
        assertThat(opened.stats().revision()).isEqualTo(2);
        assertThat(tombstones(opened)).isEmpty();
        vacuum(opened);
        assertThat(tombstones(opened))
                .as("it is unknown what the foreign vacuum removed")
                .isEmpty();
        assertThat(disk.exists(FILES.tombstones())).isFalse();
    }

    @Test
    void ignoresTombstonesOfDifferentDataWithSameRevision() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        put(volume, 1, CONTENT);
        vacuum(volume);
        put(volume, 2, CONTENT);
        assertThat(tombstones(volume)).as("later appends are allowed").isPresent();
        byte[] dat = bytes(disk, FILES.dat());
        dat[12]++;
        write(disk, FILES.dat(), dat);
        assertThat(tombstones(volume)).isEmpty();
    }
}
