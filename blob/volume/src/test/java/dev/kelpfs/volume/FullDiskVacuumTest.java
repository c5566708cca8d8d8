package dev.kelpfs.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.AllocateResult;
import dev.kelpfs.storage.DataDirectoryOptions;
import dev.kelpfs.storage.MinFreeSpace;
import dev.kelpfs.storage.NewVolume;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.storage.StoreOptions;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FullDiskVacuumTest {
    private static final Path DATA = Path.of("/data");
    private static final long DISK_BYTES = 1_000_000;

    private final MemoryDisk disk = new MemoryDisk(InstantSource.system(), DISK_BYTES);

    @Test
    void deletesReclaimSpaceOnFullDisk() throws Exception {
        disk.createDirectories(DATA);
        DataDirectoryOptions directory =
                new DataDirectoryOptions(DATA, DiskType.HDD, 3, MinFreeSpace.DEFAULT, List.of());
        StoreOptions options = new StoreOptions(
                List.of(directory), Optional.empty(), 4, 1024, Durability.PROCESS_DEATH, Duration.ZERO);
        StoreEnvironment environment =
                new StoreEnvironment(disk, InstantSource.system(), Ticker.system(), new SplittableRandom(3));
        try (Store store = Store.open(options, environment)) {
            NewVolume spec = new NewVolume(
                    new VolumeId(1), CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 0);
            Volume volume = ((AllocateResult.Allocated) store.allocate(spec)).volume();
            FullDiskVacuum vacuum = new FullDiskVacuum(store, 0, Ticker.system());
            put(volume, 1, 10);
            put(volume, 2, 400_000);
            try (DiskFile filler = disk.open(DATA.resolve("filler"), Disk.Open.CREATE)) {
                filler.write(ByteBuffer.allocate((int) disk.space(DATA).freeBytes() - 5_000), 0);
            }
            store.checkSpace();
            assertThat(volume.readOnly().isWritable()).isFalse();
            assertThat(vacuum.isNeeded()).as("before anything is deleted").isFalse();

            volume.delete(new NeedleKey(2), Optional.empty(), Durability.PROCESS_DEATH);
            assertThat(vacuum.isNeeded()).isTrue();
            vacuum.run(() -> false);
            assertThat(vacuum.isNeeded()).isFalse();
            put(volume, 3, 100_000);
        }
    }

    private static void put(Volume volume, long key, int bytes) throws IOException {
        NeedleDraft draft = NeedleDraft.of(new NeedleKey(key), new Cookie(1))
                .data(ByteBuffer.wrap(new byte[bytes]))
                .build();
        assertThat(volume.append(draft, Durability.PROCESS_DEATH)).isInstanceOf(AppendResult.Stored.class);
    }
}
