package dev.kelpfs.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.LockHeldException;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StoreTest {
    private static final Path ONE = Path.of("/one");
    private static final Path TWO = Path.of("/two");

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.ofEpochSecond(1_700_000_000));
    private final InstantSource clock = now::get;
    private final MemoryDisk disk = new MemoryDisk(clock, 1_000_000);
    private final StoreEnvironment environment =
            new StoreEnvironment(disk, clock, Ticker.system(), new SplittableRandom(3));
    private Store store;

    @BeforeEach
    void prepare() throws IOException {
        disk.createDirectories(ONE);
        disk.createDirectories(TWO);
        store = open(options(ONE, 3), options(TWO, 3));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    private Store open(DataDirectoryOptions... directories) throws IOException {
        StoreOptions options = new StoreOptions(
                List.of(directories), Optional.empty(), 4, 1024, Durability.PROCESS_DEATH, Duration.ZERO);
        return Store.open(options, environment);
    }

    private static DataDirectoryOptions options(Path path, int max) {
        return new DataDirectoryOptions(path, DiskType.HDD, max, MinFreeSpace.DEFAULT, List.of());
    }

    private static NewVolume spec(int id, String collection, Ttl ttl) {
        return new NewVolume(
                new VolumeId(id), new CollectionName(collection), ReplicaPlacement.SINGLE, ttl, DiskType.HDD, 0);
    }

    private Volume allocate(int id) throws IOException {
        return ((AllocateResult.Allocated) store.allocate(spec(id, "", Ttl.NONE))).volume();
    }

    private static void put(Volume volume, long key) throws IOException {
        put(volume, key, 0);
    }

    private static void put(Volume volume, long key, long modifiedEpochSeconds) throws IOException {
        AppendResult result = volume.append(draft(key, modifiedEpochSeconds), Durability.PROCESS_DEATH);
        assertThat(result).isInstanceOf(AppendResult.Stored.class);
    }

    private static NeedleDraft draft(long key, long modifiedEpochSeconds) {
        return NeedleDraft.of(new NeedleKey(key), new Cookie(1))
                .data(ByteBuffer.wrap(new byte[] {1, 2}))
                .lastModified(modifiedEpochSeconds)
                .build();
    }

    @Test
    void placesNewVolumeInDirectoryWithFewestVolumes() throws Exception {
        for (int id = 1; id <= 6; id++) {
            Path expected = id % 2 == 1 ? ONE : TWO;
            assertThat(allocate(id).files().dataDirectory()).isEqualTo(expected);
        }
        assertThat(store.allocate(spec(7, "", Ttl.NONE)))
                .isInstanceOfSatisfying(
                        AllocateResult.NoSpace.class,
                        rejection -> assertThat(rejection.detail())
                                .contains("/one is at its limit of 3")
                                .contains("/two is at its limit of 3"));
        assertThat(store.allocate(spec(3, "x", Ttl.NONE))).isInstanceOf(AllocateResult.AlreadyMounted.class);
        NewVolume onSsd = new NewVolume(
                new VolumeId(9), CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, new DiskType("ssd"), 0);
        assertThat(store.allocate(onSsd))
                .isInstanceOfSatisfying(
                        AllocateResult.NoSpace.class,
                        rejection -> assertThat(rejection.detail()).contains("disk type hdd, but ssd was requested"));
    }

    @Test
    void preallocatesRequestedSpace() throws Exception {
        long free = disk.space(ONE).freeBytes();
        NewVolume spec = new NewVolume(
                new VolumeId(1), CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 100_000);
        assertThat(store.allocate(spec)).isInstanceOf(AllocateResult.Allocated.class);
        assertThat(free - disk.space(ONE).freeBytes()).isGreaterThanOrEqualTo(100_000);
    }

    @Test
    void restartLoadsAllVolumes() throws Exception {
        put(allocate(1), 11);
        store.allocate(spec(2, "my_pics", Ttl.parse("3d")));
        StoreReport before = store.report();
        store.close();
        store = open(options(ONE, 3), options(TWO, 3));
        assertThat(store.report().volumes()).isEqualTo(before.volumes());
        assertThat(store.report().volumes()).isEqualTo(before.volumes());
        assertThat(store.report().maxKey()).isEqualTo(11);
        Volume pics = store.volume(new VolumeId(2)).orElseThrow();
        assertThat(pics.collection()).isEqualTo(new CollectionName("my_pics"));
        assertThat(pics.ttl()).isEqualTo(Ttl.parse("3d"));
        assertThat(disk.exists(TWO.resolve("my_pics_2.dat"))).isTrue();
    }

    @Test
    void directoriesKeepTheirIdentity() throws Exception {
        List<String> uuids =
                store.report().directories().stream().map(DirectoryReport::uuid).toList();
        assertThat(uuids).doesNotHaveDuplicates().allMatch(uuid -> uuid.length() == 36);
        assertThat(disk.size(ONE.resolve("vol_dir.uuid"))).isEqualTo(36);
        store.close();
        store = open(options(ONE, 3), options(TWO, 3));
        assertThat(store.report().directories().stream()
                        .map(DirectoryReport::uuid)
                        .toList())
                .isEqualTo(uuids);
    }

    @Test
    void directoryCannotBeOpenedTwice() {
        assertThatThrownBy(() -> open(options(ONE, 3)))
                .isInstanceOf(LockHeldException.class)
                .hasMessageContaining("process " + ProcessHandle.current().pid());
        assertThatThrownBy(() -> open(options(Path.of("/none"), 3)))
                .hasMessageContaining("/none")
                .hasMessageContaining("create");
    }

    @Test
    void startupWaitsForStoppingServer() throws Exception {
        Thread stopping = Thread.ofPlatform().start(() -> {
            try {
                store.close();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
        StoreOptions withLockTimeout = new StoreOptions(
                List.of(options(ONE, 3)), Optional.empty(), 4, 1024, Durability.PROCESS_DEATH, Duration.ofSeconds(60));
        store = Store.open(withLockTimeout, environment);
        stopping.join();
    }

    @Test
    void unmountMountAndDelete() throws Exception {
        put(allocate(1), 11);
        VolumeId id = new VolumeId(1);
        assertThat(store.unmount(id)).isTrue();
        assertThat(store.unmount(id)).isFalse();
        assertThat(store.volume(id)).isEmpty();
        assertThat(store.mount(id)).isInstanceOf(MountResult.Mounted.class);
        assertThat(store.mount(id)).isInstanceOf(MountResult.AlreadyMounted.class);
        assertThat(store.mount(new VolumeId(99))).isInstanceOf(MountResult.NotFound.class);
        Volume volume = store.volume(id).orElseThrow();
        assertThat(volume.find(new NeedleKey(11))).isInstanceOf(FindResult.Hit.class);
        assertThat(store.delete(id, true)).isEqualTo(new DeleteVolumeResult.NotEmpty(1));
        assertThat(store.delete(id, false)).isInstanceOf(DeleteVolumeResult.Deleted.class);
        assertThat(store.delete(id, false)).isInstanceOf(DeleteVolumeResult.NotFound.class);
        assertThat(disk.list(ONE)).containsExactly(".kelp-volume.lock", "vol_dir.uuid");
        assertThat(allocate(1).find(new NeedleKey(11))).isInstanceOf(FindResult.Missing.class);
    }

    @Test
    void volumeWithMoreDeletionsThanFilesIsNotEmpty() throws Exception {
        VolumeId id = new VolumeId(1);
        Volume volume = allocate(1);
        put(volume, 11);
        put(volume, 12);
        volume.delete(new NeedleKey(12), Optional.empty(), Durability.PROCESS_DEATH);
        store.unmount(id);
        // A vacuum in SeaweedFS can leave the deletion of a file without the file.
        try (DiskFile idx = disk.open(ONE.resolve("1.idx"), Disk.Open.READ_WRITE)) {
            ByteBuffer deletion = ByteBuffer.allocate(IndexRow.BYTES);
            idx.read(deletion, idx.size() - IndexRow.BYTES);
            idx.write(deletion.flip(), idx.size());
        }
        store.mount(id);

        assertThat(store.volume(id).orElseThrow().stats().deleted()).isEqualTo(2);
        assertThat(store.delete(id, true)).isEqualTo(new DeleteVolumeResult.NotEmpty(1));
    }

    @Test
    void volumeKnowsWhetherItHasUnsyncedWrites() throws Exception {
        Volume volume = allocate(1);
        put(volume, 11);
        assertThat(volume.hasUnsyncedWrites()).isTrue();
        volume.sync();
        assertThat(volume.hasUnsyncedWrites()).isFalse();
    }

    @Test
    void deletesEntireCollection() throws Exception {
        store.allocate(spec(1, "a", Ttl.NONE));
        store.allocate(spec(2, "b", Ttl.NONE));
        store.allocate(spec(3, "a", Ttl.NONE));
        assertThat(store.deleteCollection(new CollectionName("a")))
                .containsExactlyInAnyOrder(new VolumeId(1), new VolumeId(3));
        assertThat(store.volumes()).extracting(Volume::id).containsExactly(new VolumeId(2));
    }

    @Test
    void reportsCorruptVolumesAndServesOthers() throws Exception {
        allocate(1);
        store.close();
        touch(ONE.resolve("5.vif"), "{\"ecShardConfig\":{\"dataShards\":10}}");
        touch(ONE.resolve("8.ecx"), "");
        touch(ONE.resolve("8.ec00"), "");
        touch(ONE.resolve("9.vif"), "{\"files\":[{\"backendType\":\"s3\",\"key\":\"k\"}]}");
        touch(ONE.resolve("10.vif"), "{\"bytesOffset\":5}");
        touch(ONE.resolve("6.idx"), "");
        touch(ONE.resolve("6.dat"), "short");
        touch(ONE.resolve("notes_x.idx"), "");
        store = open(options(ONE, 3), options(TWO, 3));
        assertThat(store.volumes()).extracting(Volume::id).containsExactly(new VolumeId(1));
        assertThat(store.report().directories().getFirst().rejected())
                .satisfiesExactlyInAnyOrder(
                        text -> assertThat(text).startsWith("5: ").contains("erasure-coded"),
                        text -> assertThat(text).startsWith("8: ").contains("erasure-coded"),
                        text -> assertThat(text).startsWith("9: ").contains("remote tier"),
                        text -> assertThat(text).startsWith("10: ").contains("5-byte offsets (large-disk build)"),
                        text -> assertThat(text).startsWith("6: ").contains("too short for a superblock"));
    }

    /** The remaining files are still needed: for a tiered volume, they record where its data is stored. */
    @Test
    void idsOfUnsupportedFilesAreNotReused() throws Exception {
        store.close();
        String tiered = "{\"files\":[{\"backendType\":\"s3\",\"key\":\"k\"}]}";
        touch(ONE.resolve("1.vif"), tiered);
        touch(ONE.resolve("1.idx"), "0123456789abcdef");
        touch(TWO.resolve("2.vif"), "{\"ecShardConfig\":{\"dataShards\":10}}");
        touch(ONE.resolve("3.ecx"), "");
        touch(ONE.resolve("3.ec00"), "shard");
        touch(ONE.resolve("4.vif"), "{\"bytesOffset\":5}");
        touch(ONE.resolve("5.vif"), "{damaged");
        touch(ONE.resolve("6.idx"), "0123456789abcdef");
        touch(ONE.resolve("pics_7.idx"), "");
        touch(ONE.resolve("pics_7.dat"), "short");
        touch(TWO.resolve("8.dat"), "a lone data file");
        touch(ONE.resolve("9.ec07"), "a shard whose index lies elsewhere");
        Map<Path, byte[]> before = disk.snapshot();
        store = open(options(ONE, 30), options(TWO, 30));
        for (int id = 1; id <= 9; id++) {
            assertThat(store.allocate(spec(id, "", Ttl.NONE)))
                    .as("volume %d", id)
                    .isInstanceOfSatisfying(
                            AllocateResult.Conflict.class,
                            taken -> assertThat(taken.reason()).contains("/"));
        }
        assertThat(store.report().taken()).extracting(VolumeId::bits).contains(1, 2, 3, 4, 6, 7, 8);
        assertThat(store.volumes()).isEmpty();
        allocate(10);
        store.close();
        before.forEach((path, bytes) ->
                assertThat(disk.snapshot().get(path)).as("%s", path).isEqualTo(bytes));
        assertThat(disk.list(ONE)).doesNotContain("1.dat", "3.dat", "3.idx");
        store = open(options(ONE, 30), options(TWO, 30));
    }

    @Test
    void idsOfUnmountedVolumesAreNotReused() throws Exception {
        put(allocate(1), 11);
        store.unmount(new VolumeId(1));
        assertThat(store.allocate(spec(1, "pics", Ttl.NONE)))
                .isInstanceOfSatisfying(
                        AllocateResult.Conflict.class,
                        taken -> assertThat(taken.reason()).contains("/one").contains("mount"));
        assertThat(allocate(1).find(new NeedleKey(11))).isInstanceOf(FindResult.Hit.class);
        store.unmount(new VolumeId(1));
        allocate(2);
        store.delete(new VolumeId(2), false);
        store.allocate(spec(3, "", Ttl.NONE));
        store.allocate(spec(4, "", Ttl.NONE));
        store.allocate(spec(5, "", Ttl.NONE));
        assertThat(allocate(1).files().dataDirectory()).isEqualTo(ONE);
    }

    @Test
    void corruptionInOneVolumeDoesNotAffectOthers() throws Exception {
        put(allocate(1), 11);
        allocate(2);
        put(allocate(3), 33);
        store.close();
        Map<Path, byte[]> files = disk.snapshot();
        for (String name : List.of("one/1.dat", "one/1.idx", "one/1.vif", "two/2.dat", "two/2.vif")) {
            Path path = Path.of("/" + name);
            byte[] good = files.get(path);
            for (int at = 0; at < good.length; at++) {
                byte[] bad = good.clone();
                bad[at] ^= (byte) 0xff;
                replace(path, bad);
                store = open(options(ONE, 3), options(TWO, 3));
                Volume other = store.volume(new VolumeId(3)).orElseThrow();
                assertThat(other.readOnly().reasons())
                        .as("byte %d of %s", at, name)
                        .isEmpty();
                assertThat(other.find(new NeedleKey(33))).isInstanceOf(FindResult.Hit.class);
                put(other, 34);
                store.close();
                files.forEach((file, bytes) -> replace(file, bytes));
            }
        }
    }

    private void replace(Path path, byte[] bytes) {
        try (DiskFile file = disk.open(path, Open.CREATE)) {
            file.truncate(0);
            file.write(ByteBuffer.wrap(bytes), 0);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void fullDiskAllowsOnlyDeletes() throws Exception {
        Volume volume = allocate(1);
        put(volume, 1);
        try (DiskFile filler = disk.open(ONE.resolve("filler"), Open.CREATE)) {
            filler.write(ByteBuffer.allocate(995_000), 0);
            store.checkSpace();
            assertThat(volume.readOnly().has(ReadOnlyCause.DISK_LOW)).isTrue();
            assertThat(volume.readOnly().deleteRejection()).isEmpty();
            assertThat(store.allocate(spec(2, "", Ttl.NONE))).isInstanceOf(AllocateResult.NoSpace.class);
            assertThat(store.report().directories().getFirst().effectiveMaxVolumes())
                    .isEqualTo(1);
            filler.truncate(0);
        }
        store.checkSpace();
        put(volume, 2);
    }

    @Test
    void automaticLimitTracksFreeSpace() throws Exception {
        store.close();
        store = open(options(ONE, 0));
        store.volumeSizeLimit(100_000, false);
        assertThat(store.report().directories().getFirst().effectiveMaxVolumes())
                .isEqualTo(9);
        for (int id = 1; id <= 9; id++) allocate(id);
        assertThat(store.allocate(spec(10, "", Ttl.NONE))).isInstanceOf(AllocateResult.NoSpace.class);
    }

    @Test
    void automaticLimitKeepsSlotsFreeWhileThereIsSpace() throws Exception {
        MemoryDisk large = new MemoryDisk(clock, 57L << 30);
        large.createDirectories(ONE);
        store.close();
        store = Store.open(
                new StoreOptions(
                        List.of(options(ONE, 0)), Optional.empty(), 4, 1024, Durability.PROCESS_DEATH, Duration.ZERO),
                new StoreEnvironment(large, clock, Ticker.system(), new SplittableRandom(3)));
        for (int id = 1; id <= 30; id++) {
            assertThat(maxVolumes()).isEqualTo(id + 7);
            allocate(id);
        }
        store.volumeSizeLimit(Store.DEFAULT_VOLUME_SIZE_LIMIT_BYTES, true);
        assertThat(maxVolumes()).as("a preallocated volume needs its full size").isEqualTo(31);
    }

    /** Executes docs/recovery.md, The clock was ahead. */
    @Test
    void laterFilesExpireOnTimeAfterClockWasAhead() throws Exception {
        store.volumeSizeLimit(1_000_000, false);
        Volume volume = ((AllocateResult.Allocated) store.allocate(spec(1, "", Ttl.parse("30m")))).volume();
        Instant correct = now.get();
        now.set(correct.plus(Duration.ofDays(365)));
        put(volume, 1, now.get().getEpochSecond());
        now.set(correct);
        put(volume, 2, correct.getEpochSecond());
        put(volume, 3, 1_000_000_000);
        now.set(correct.plus(Duration.ofMinutes(29)));
        assertThat(List.of(isExpired(volume, 2), isExpired(volume, 3))).containsOnly(false);
        assertThat(store.report().expired()).isEmpty();
        now.set(correct.plus(Duration.ofMinutes(30)));
        assertThat(List.of(isExpired(volume, 2), isExpired(volume, 3))).containsOnly(true);
        now.set(correct.plus(Duration.ofMinutes(34)));
        assertThat(store.deleteExpired()).containsExactly(new VolumeId(1));
    }

    @Test
    void nothingExpiresEarlyAfterClockWasBehind() throws Exception {
        store.volumeSizeLimit(1_000_000, false);
        Volume volume = ((AllocateResult.Allocated) store.allocate(spec(1, "", Ttl.parse("30m")))).volume();
        Instant correct = now.get();
        put(volume, 1, correct.getEpochSecond());
        now.set(correct.minus(Duration.ofDays(365)));
        put(volume, 2, now.get().getEpochSecond());
        assertThat(List.of(isExpired(volume, 1), isExpired(volume, 2))).containsOnly(false);
        now.set(correct);
        assertThat(List.of(isExpired(volume, 1), isExpired(volume, 2))).containsOnly(false);
        assertThat(store.deleteExpired()).isEmpty();
    }

    private boolean isExpired(Volume volume, long key) throws IOException {
        try (FindResult.Hit hit = (FindResult.Hit) volume.find(new NeedleKey(key))) {
            return hit.needle().readMetadata().isExpired(EpochNanos.now(clock));
        }
    }

    @Test
    void volumesExpire() throws Exception {
        Volume volume = ((AllocateResult.Allocated) store.allocate(spec(1, "", Ttl.parse("30m")))).volume();
        put(volume, 1);
        now.updateAndGet(instant -> instant.plus(Duration.ofMinutes(32)));
        assertThat(store.report().volumes()).hasSize(1); // The master has not announced a size limit yet.
        store.volumeSizeLimit(1_000_000, false);
        assertThat(store.report().volumes()).isEmpty();
        assertThat(store.report().expired()).containsExactly(new VolumeId(1));
        assertThat(store.deleteExpired()).isEmpty();
        now.updateAndGet(instant -> instant.plus(Duration.ofMinutes(2)));
        assertThat(store.deleteExpired()).containsExactly(new VolumeId(1));
        assertThat(store.volumes()).isEmpty();
    }

    @Test
    void volumeTtlStartsAtLastWrite() throws Exception {
        store.volumeSizeLimit(1_000_000, false);
        Volume old = ((AllocateResult.Allocated) store.allocate(spec(1, "", Ttl.parse("30m")))).volume();
        Volume future = ((AllocateResult.Allocated) store.allocate(spec(2, "", Ttl.parse("30m")))).volume();
        now.updateAndGet(instant -> instant.plus(Duration.ofMinutes(60)));
        put(old, 1, 1_000_000_000);
        put(future, 1, 4_000_000_000L);
        assertThat(store.deleteExpired()).as("their files were just written").isEmpty();
        now.updateAndGet(instant -> instant.plus(Duration.ofMinutes(34)));
        assertThat(store.deleteExpired()).containsExactlyInAnyOrder(new VolumeId(1), new VolumeId(2));
    }

    @Test
    void deleteDoesNotExtendVolumeTtl() throws Exception {
        store.volumeSizeLimit(1_000_000, false);
        Volume volume = ((AllocateResult.Allocated) store.allocate(spec(1, "", Ttl.parse("30m")))).volume();
        put(volume, 1);
        put(volume, 2);
        now.updateAndGet(instant -> instant.plus(Duration.ofMinutes(25)));
        assertThat(volume.delete(new NeedleKey(1), Optional.empty(), Durability.PROCESS_DEATH))
                .isInstanceOf(DeleteResult.Deleted.class);
        store.close();
        store = open(options(ONE, 3), options(TWO, 3));
        store.volumeSizeLimit(1_000_000, false);
        assertThat(store.deleteExpired()).isEmpty();
        now.updateAndGet(instant -> instant.plus(Duration.ofMinutes(9)));
        assertThat(store.deleteExpired()).containsExactly(new VolumeId(1));
    }

    @Test
    void expiredVolumeOccupiesSlotUntilDeleted() throws Exception {
        store.volumeSizeLimit(1_000_000, false);
        put(((AllocateResult.Allocated) store.allocate(spec(1, "", Ttl.parse("30m")))).volume(), 1);
        assertThat(maxVolumes()).isEqualTo(6);
        now.updateAndGet(instant -> instant.plus(Duration.ofMinutes(32)));
        assertThat(maxVolumes()).isEqualTo(5);
        now.updateAndGet(instant -> instant.plus(Duration.ofMinutes(2)));
        store.deleteExpired();
        assertThat(maxVolumes()).isEqualTo(6);
    }

    private int maxVolumes() {
        return store.report().directories().stream()
                .mapToInt(DirectoryReport::effectiveMaxVolumes)
                .sum();
    }

    @Test
    void unmountConditionSeesAllWrites() throws Exception {
        Volume volume = allocate(1);
        try (ExecutorService writer = Executors.newSingleThreadExecutor()) {
            Future<Integer> stored = writer.submit(() -> {
                int count = 0;
                for (int key = 1; ; key++) {
                    switch (volume.append(draft(key, 0), Durability.PROCESS_DEATH)) {
                        case AppendResult.Stored _ -> count++;
                        case AppendResult.Unmounted _ -> {
                            return count;
                        }
                        case AppendResult other -> throw new AssertionError(other);
                    }
                    // On a busy machine, the disk must not fill up before the other thread gets to run.
                    if (key > 1000) Ticker.system().sleep(Duration.ofMillis(5));
                }
            });
            AtomicLong seen = new AtomicLong();
            while (!volume.unmountIf(numbers -> seen.updateAndGet(unused -> numbers.files()) >= 200))
                Thread.onSpinWait();
            assertThat(stored.get(60, TimeUnit.SECONDS).longValue()).isEqualTo(seen.get());
        }
    }

    @Test
    void rollsBackOrCompletesInterruptedVacuum() throws Exception {
        put(allocate(1), 11);
        allocate(2);
        put(allocate(3), 33);
        store.close();
        touch(ONE.resolve("1.cpd"), "half a copy");
        disk.rename(ONE.resolve("3.dat"), ONE.resolve("3.cpd"));
        disk.rename(ONE.resolve("3.idx"), ONE.resolve("3.cpx"));
        touch(ONE.resolve("3.cpc"), "");
        store = open(options(ONE, 3), options(TWO, 3));
        assertThat(store.volume(new VolumeId(1)).orElseThrow().find(new NeedleKey(11)))
                .isInstanceOf(FindResult.Hit.class);
        assertThat(store.volume(new VolumeId(3)).orElseThrow().find(new NeedleKey(33)))
                .isInstanceOf(FindResult.Hit.class);
        assertThat(disk.list(ONE)).noneMatch(name -> name.contains(".cp"));
    }

    @Test
    void removesIncompleteCopy() throws Exception {
        put(allocate(1), 11);
        store.close();
        touch(ONE.resolve("1.note"), "copying from elsewhere");
        store = open(options(ONE, 3), options(TWO, 3));
        assertThat(store.volumes()).isEmpty();
        assertThat(disk.list(ONE)).noneMatch(name -> name.startsWith("1."));
    }

    @Test
    void usesSeparateIndexDirectory() throws Exception {
        store.close();
        StoreOptions options = new StoreOptions(
                List.of(options(ONE, 3)),
                Optional.of(Path.of("/index")),
                4,
                1024,
                Durability.PROCESS_DEATH,
                Duration.ZERO);
        store = Store.open(options, environment);
        put(allocate(1), 11);
        assertThat(disk.exists(Path.of("/index/1.idx"))).isTrue();
        assertThat(disk.exists(ONE.resolve("1.idx"))).isFalse();
        store.close();
        store = Store.open(options, environment);
        assertThat(store.volume(new VolumeId(1)).orElseThrow().find(new NeedleKey(11)))
                .isInstanceOf(FindResult.Hit.class);
    }

    private void touch(Path path, String text) throws IOException {
        try (DiskFile file = disk.open(path, Open.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), 0);
        }
    }
}
