package dev.kelpfs.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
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
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fills a disk between two periodic checks of its free space. */
class FullDiskTest {
    private static final Path DATA = Path.of("/data");
    private static final int DISK_BYTES = 1_000_000;

    private final MemoryDisk disk = new MemoryDisk(InstantSource.system(), DISK_BYTES);
    private final AtomicLong nanos = new AtomicLong();
    private final Vacuum vacuum = new Vacuum(nanos::get, Sleeper.sleeping());
    private Store store;
    private long lastKey;

    private List<Volume> open(MinFreeSpace minimum, int volumes) throws IOException {
        disk.createDirectories(DATA);
        DataDirectoryOptions directory = new DataDirectoryOptions(DATA, DiskType.HDD, 8, minimum, List.of());
        store = Store.open(
                new StoreOptions(List.of(directory), Optional.empty(), 2, 16, Durability.PROCESS_DEATH, Duration.ZERO),
                new StoreEnvironment(disk, InstantSource.system(), nanos::get, new SplittableRandom(1)));
        for (int id = 1; id <= volumes; id++) {
            store.allocate(new NewVolume(
                    new VolumeId(id), CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 0));
        }
        return List.copyOf(store.volumes());
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    /** Appends as a server does: inline if possible. */
    private boolean put(Volume volume, int bytes) throws IOException {
        NeedleDraft draft = NeedleDraft.of(new NeedleKey(++lastKey), new Cookie(1))
                .data(ByteBuffer.allocate(bytes))
                .build();
        AppendResult result = volume.tryAppend(draft);
        if (result instanceof AppendResult.Busy) result = volume.append(draft, Durability.PROCESS_DEATH);
        return result instanceof AppendResult.Stored;
    }

    private void fill(List<Volume> volumes, int bytes) throws IOException {
        for (int i = 0; put(volumes.get(i % volumes.size()), bytes); ) i++;
    }

    private void compact(Volume volume) throws IOException {
        assertThat(vacuum.compact(volume, CompactOptions.DEFAULT, _ -> {})).isInstanceOf(CompactResult.Compacted.class);
    }

    private void vacuum(Volume volume) throws IOException {
        compact(volume);
        assertThat(vacuum.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        store.checkSpace();
    }

    @ParameterizedTest
    @CsvSource({"1, 10000, 0.47", "4, 10000, 0.75", "4, 50, 0.75", "2, 60000, 0.6"})
    void everyVolumeCanBeVacuumed(int count, int fileBytes, double minUsed) throws IOException {
        List<Volume> volumes = open(MinFreeSpace.DEFAULT, count);
        fill(volumes, fileBytes);
        assertThat(disk.space(DATA).usedBytes()).isGreaterThan((long) (DISK_BYTES * minUsed));
        assertThat(store.report().volumes()).as("what the master is told").allMatch(VolumeReport::readOnly);
        for (Volume volume : volumes) vacuum(volume);
        assertThat(put(volumes.getFirst(), fileBytes)).as("nothing was freed").isFalse();

        for (Volume volume : volumes) {
            for (long key = 1; key <= lastKey / 3; key++)
                volume.delete(new NeedleKey(key), Optional.empty(), Durability.PROCESS_DEATH);
            vacuum(volume);
        }
        assertThat(put(volumes.getFirst(), fileBytes)).isTrue();
    }

    @Test
    void runningVacuumDoesNotStopWrites() throws IOException {
        Volume volume = open(MinFreeSpace.DEFAULT, 1).getFirst();
        assertThat(put(volume, 400_000)).isTrue();
        compact(volume);
        store.checkSpace();
        assertThat(store.report().directories().getFirst().borrowedBytes()).isBetween(400_000L, 401_000L);
        assertThat(put(volume, 10_000)).isTrue();
        assertThat(vacuum.commit(volume)).isInstanceOf(CommitResult.Committed.class);
    }

    @Test
    void oversizedFileStopsWritesOnlyForAMinute() throws IOException {
        Volume volume = open(MinFreeSpace.DEFAULT, 1).getFirst();
        assertThat(put(volume, 600_000)).isFalse();
        store.checkSpace();
        assertThat(volume.readOnly().isWritable()).isFalse();
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        store.checkSpace();
        assertThat(put(volume, 10_000)).isTrue();
    }

    @Test
    void minimumOfZeroFillsTheDisk() throws IOException {
        fill(open(new MinFreeSpace(0, 0), 1), 10_000);
        assertThat(disk.space(DATA).freeBytes()).isLessThan(11_000);
    }
}
