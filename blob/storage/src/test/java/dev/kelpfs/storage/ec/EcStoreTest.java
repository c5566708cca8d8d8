package dev.kelpfs.storage.ec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.files.VolumeRemoval;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.volume.DeviceWatch;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EcStoreTest {
    private static final VolumeName SEVEN = VolumeName.parse("7").orElseThrow();
    private static final Path DATA = Path.of("/data");

    private EcFixture volumes = new EcFixture(EcFixture.SMALL, "/data");
    private final Seed seed = new Seed(21);

    EcStoreTest() throws IOException {}

    /** A fully erasure-coded volume and its contents. */
    private record Encoded(EcStore store, EcVolume volume, Map<Long, byte[]> files) {}

    private Encoded encoded(int... sizes) throws IOException {
        Map<Long, byte[]> files = new TreeMap<>();
        Volume plain = volumes.create("7");
        for (int i = 0; i < sizes.length; i++) {
            // Keys are unordered and unsigned.
            long key = (i % 3 == 0 ? -1L - i : 1000L - i);
            byte[] content = seed.bytes(sizes[i]);
            files.put(key, content);
            EcFixture.put(plain, key, content);
        }
        plain.markReadOnly(false, true);
        EcStore store = volumes.store();
        store.encode(plain, ShardRatio.DEFAULT, () -> false);
        plain.unmount(true);
        VolumeRemoval.removeAll(volumes.disk, plain.files());
        store.load();
        return new Encoded(store, store.volume(SEVEN.id()).orElseThrow(), files);
    }

    private static ShardSource local(EcVolume volume) {
        return (shard, offset, target) -> {
            if (!volume.readShard(shard, offset, target)) throw new IOException("shard " + shard + " is not local");
        };
    }

    private static Optional<byte[]> read(EcVolume volume, long key) throws IOException {
        long entry = volume.find(key);
        if (!IndexEntry.isLive(entry)) return Optional.empty();
        try (FoundNeedle needle =
                new FoundNeedle(DeviceWatch.NONE, new StripedRecords(volume, local(volume)), key, entry)) {
            NeedleRecord record = needle.readRecord();
            byte[] data = new byte[record.dataBytes()];
            record.data().get(data);
            return Optional.of(data);
        }
    }

    private static void assertAllReadable(EcVolume volume, Map<Long, byte[]> files) throws IOException {
        for (Map.Entry<Long, byte[]> file : files.entrySet()) {
            assertThat(read(volume, file.getKey())).as("key %x", file.getKey()).hasValue(file.getValue());
        }
    }

    /**
     * Uses sizes around the boundaries of small blocks, large blocks and rows of each; a record has 44 bytes of
     * overhead.
     */
    @ParameterizedTest
    @ValueSource(
            ints = {
                1, 456, 460, 468, 5060, 5068, 5076, 5084, 5200, 40_900, 40_908, 40_916, 40_924, 46_000, 81_868, 81_876,
                90_000
            })
    void readsFilesOfAnySizeFromShards(int size) throws Exception {
        Encoded encoded = encoded(size, 100, 3000);
        assertThat(volumes.disk.exists(DATA.resolve("7.dat"))).isFalse();
        assertAllReadable(encoded.volume, encoded.files);
        assertThat(read(encoded.volume, 17)).isEmpty();

        assertThat(encoded.store.decode(encoded.volume, local(encoded.volume), () -> false))
                .isEqualTo(3);
        assertAllReadable(volumes.open("7"), encoded.files);
    }

    private static void assertAllReadable(Volume plain, Map<Long, byte[]> files) throws IOException {
        for (Map.Entry<Long, byte[]> file : files.entrySet()) {
            try (FindResult.Hit hit = (FindResult.Hit) plain.find(new NeedleKey(file.getKey()))) {
                assertThat(hit.needle().readRecord().data()).isEqualTo(ByteBuffer.wrap(file.getValue()));
            }
        }
    }

    @Test
    void encodesEmptyVolume() throws Exception {
        Encoded encoded = encoded();
        assertThat(encoded.volume.shardBits()).isEqualTo(ShardRatio.DEFAULT.allBits());
        assertThat(read(encoded.volume, 17)).isEmpty();
        encoded.store.close();
        volumes.disk.delete(shard(0));
        assertThat(encoded.store.rebuild(SEVEN, false, () -> false)).isEqualTo(1);
    }

    /** Covers all 1470 combinations. */
    @Test
    void rebuildsAnyLossOfUpToFourShards() throws Exception {
        Encoded encoded = encoded(460, 1, 3000);
        List<byte[]> before = new ArrayList<>();
        for (int number = 0; number < 14; number++) before.add(volumes.bytes(shard(number)));
        encoded.store.close();
        for (int lost = 1; lost < 1 << 14; lost++) {
            if (Integer.bitCount(lost) > 4) continue;
            for (int number : ShardBits.numbers(lost)) volumes.disk.delete(shard(number));
            assertThat(encoded.store.rebuild(SEVEN, false, () -> false)).isEqualTo(lost);
            for (int number : ShardBits.numbers(lost)) {
                assertThat(volumes.bytes(shard(number)))
                        .as("shard %d, lost mask %x", number, lost)
                        .isEqualTo(before.get(number));
            }
        }
    }

    @Test
    void volumeOfFullRowsHasNoSmallBlocks() {
        long row = 10 * EcFixture.SMALL.large();
        for (long datBytes : new long[] {0, 1, 5120, 5121, row - 1, row, row + 1, 2 * row, 2 * row + 5120}) {
            StripeLayout layout = StripeLayout.ofDataFile(10, datBytes, EcFixture.SMALL);
            long smallRows = (datBytes % row + 5119) / 5120;
            assertThat(layout.shardBytes()).as("%d bytes", datBytes).isEqualTo(datBytes / row * 4096 + smallRows * 512);
            for (long at = 0; at < datBytes; at += 97) {
                StripeLayout.Range range = layout.ranges(at, 1).getFirst();
                assertThat(layout.datOffset(range.shard(), range.offset())).isEqualTo(at);
            }
        }
    }

    @Test
    void rebuildsMissingAndCorruptShards() throws Exception {
        Encoded encoded = encoded(20_000, 30_000, 500);
        List<byte[]> before = new ArrayList<>();
        for (int number = 0; number < 14; number++) before.add(volumes.bytes(shard(number)));
        encoded.store.close();
        for (int number : new int[] {0, 7, 12}) volumes.disk.delete(shard(number));
        byte[] flipped = before.get(3).clone();
        flipped[777] ^= 0x10;
        volumes.write(shard(3), flipped);

        assertThat(encoded.store.rebuild(SEVEN, false, () -> false)).isEqualTo(1 | 1 << 7 | 1 << 12 | 1 << 3);
        for (int number = 0; number < 14; number++) {
            assertThat(volumes.bytes(shard(number))).as("shard %d", number).isEqualTo(before.get(number));
        }

        for (int number = 0; number < 5; number++) volumes.disk.delete(shard(number));
        assertThatThrownBy(() -> encoded.store.rebuild(SEVEN, false, () -> false))
                .hasMessageContaining("only 9 intact shards, but a rebuild needs 10");
        assertThat(volumes.disk.list(DATA)).noneMatch(name -> name.endsWith(".tmp"));
    }

    private static Path shard(int number) {
        return DATA.resolve("7.ec%02d".formatted(number));
    }

    @Test
    void deletionsSurviveRestartsAndDecoding() throws Exception {
        Encoded encoded = encoded(100, 20_000, 300, 400, 30_000);
        encoded.volume.delete(999, -1L);
        encoded.volume.delete(999);
        assertThat(read(encoded.volume, 999)).isEmpty();
        assertThat(encoded.volume.deletedFiles()).isEqualTo(2);
        encoded.files.remove(999L);
        encoded.files.remove(-1L);
        encoded.store.close();

        EcStore again = volumes.store();
        again.load();
        EcVolume volume = again.volume(SEVEN.id()).orElseThrow();
        assertThat(read(volume, -1)).isEmpty();
        assertAllReadable(volume, encoded.files);

        assertThat(again.decode(volume, local(volume), () -> false)).isEqualTo(3);
        Volume plain = volumes.open("7");
        assertThat(plain.readOnly().reasons()).isEmpty();
        assertAllReadable(plain, encoded.files);
        assertThat(plain.find(new NeedleKey(999))).isInstanceOf(FindResult.Deleted.class);
        plain.unmount(true);
        // The delete markers are in the data file, so an index rebuilt from that file alone includes them.
        volumes.disk.delete(DATA.resolve("7.idx"));
        plain = volumes.open("7");
        assertThat(plain.find(new NeedleKey(999))).isNotInstanceOf(FindResult.Hit.class);
        assertThat(plain.find(new NeedleKey(-1))).isNotInstanceOf(FindResult.Hit.class);
    }

    @Test
    void doesNotDecodeVolumeWithoutLiveFiles() throws Exception {
        Encoded encoded = encoded(100);
        encoded.volume.delete(-1);
        assertThat(encoded.store.decode(encoded.volume, local(encoded.volume), () -> false))
                .isZero();
        assertThat(volumes.disk.exists(DATA.resolve("7.dat"))).isFalse();
    }

    @Test
    void spreadsShardsAcrossDisks() throws Exception {
        volumes = new EcFixture(EcFixture.SMALL, "/data", "/more");
        Encoded encoded = encoded(20_000, 30_000);
        encoded.store.close();
        EcStore again = volumes.store();
        assertThat(again.load()).isEmpty();
        EcVolume volume = again.volume(SEVEN.id()).orElseThrow();
        assertAllReadable(volume, encoded.files);
        assertThat(again.report()).extracting(EcShardReport::shardBits).containsExactly(0x1555, 0x2aaa);
        volume.delete(-1);
        assertThat(volumes.disk.exists(Path.of("/more/7.ecj"))).isTrue();

        again.remove(SEVEN, 0x1555);
        assertThat(again.volume(SEVEN.id()).orElseThrow().shardBits()).isEqualTo(0x2aaa);
        assertThat(volumes.disk.exists(DATA.resolve("7.ecx")))
                .as("the shards on the other disk still need the index")
                .isTrue();
        again.remove(SEVEN, -1);
        assertThat(again.volume(SEVEN.id())).isEmpty();
        assertThat(volumes.disk.list(DATA)).isEmpty();
        assertThat(volumes.disk.list(Path.of("/more"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0,true", "1,true", "2,true", "3,true", "0,false", "1,false", "2,false", "3,false"})
    void survivesLossOfAnyDiskAndRefillsItsReplacement(int lost, boolean whileRunning) throws Exception {
        volumes = new EcFixture(EcFixture.SMALL, "/d0", "/d1", "/d2", "/d3");
        Volume plain = volumes.create("7");
        for (long key = 1; key <= 3; key++) EcFixture.put(plain, key, seed.bytes(3000));
        byte[] content = seed.bytes(3000);
        EcFixture.put(plain, 4, content);
        plain.markReadOnly(false, true);
        EcStore store = volumes.store();
        store.encode(plain, new ShardRatio(2, 2), () -> false);
        store.mount(SEVEN, -1);
        plain.unmount(true);
        VolumeRemoval.removeAll(volumes.disk, plain.files());
        store.volume(SEVEN.id()).orElseThrow().delete(1);

        Path disk = Path.of("/d" + lost);
        volumes.disk.deleteTree(disk);
        if (whileRunning) store.checkPresence();
        else assertThat((store = volumes.store()).load()).isEmpty();
        EcVolume degraded = store.volume(SEVEN.id()).orElseThrow();
        assertThat(degraded.parameters().ratio()).isEqualTo(new ShardRatio(2, 2));
        assertThat(store.report()).hasSize(3);
        degraded.delete(2);

        volumes.disk.createDirectories(disk);
        store.mount(SEVEN, store.rebuild(SEVEN, false, () -> false));
        assertThat(volumes.disk.list(disk)).containsExactly("7.ec0" + lost, "7.ecj", "7.ecsum", "7.ecx", "7.vif");

        // The replacement and any one other disk are enough.
        volumes.disk.deleteTree(Path.of("/d" + (lost + 1) % 4));
        volumes.disk.deleteTree(Path.of("/d" + (lost + 2) % 4));
        EcStore remaining = volumes.store();
        assertThat(remaining.load()).isEmpty();
        remaining.mount(SEVEN, remaining.rebuild(SEVEN, false, () -> false));
        EcVolume restored = remaining.volume(SEVEN.id()).orElseThrow();
        assertThat(read(restored, 4)).hasValue(content);
        assertThat(restored.deletedKeys()).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void deletesEarlierRunFromDiskThatWasOffline() throws Exception {
        volumes = new EcFixture(EcFixture.SMALL, "/d0", "/d1", "/d2");
        Volume plain = volumes.create("7");
        EcFixture.put(plain, 1, seed.bytes(100));
        plain.markReadOnly(false, false);
        volumes.store().encode(plain, new ShardRatio(2, 1), () -> false);
        volumes.store().mount(SEVEN, -1);
        Map<Path, byte[]> offline = new TreeMap<>(volumes.disk.snapshot());
        offline.keySet().removeIf(path -> !path.startsWith("/d2"));

        plain.markWritable();
        byte[] content = seed.bytes(100);
        EcFixture.put(plain, 1, content);
        plain.markReadOnly(false, false);
        EcStore later = volumes.storeAt(InstantSource.offset(EcFixture.CLOCK, Duration.ofDays(1)));
        later.encode(plain, new ShardRatio(2, 1), () -> false);
        for (Map.Entry<Path, byte[]> file : offline.entrySet()) volumes.write(file.getKey(), file.getValue());

        later.load();
        assertThat(volumes.disk.list(Path.of("/d2"))).isEmpty();
        assertThat(later.mount(SEVEN, later.rebuild(SEVEN, false, () -> false))).isEqualTo(0b100);
        assertThat(read(later.volume(SEVEN.id()).orElseThrow(), 1)).hasValue(content);
    }

    @Test
    void removesShardsAfterTtlExpires() throws Exception {
        Volume plain = volumes.create("7", Ttl.parse("3m"));
        EcFixture.put(plain, 1, new byte[10]);
        plain.markReadOnly(false, true);
        volumes.store().encode(plain, ShardRatio.DEFAULT, () -> false);
        plain.unmount(true);
        VolumeRemoval.removeAll(volumes.disk, plain.files());

        Instant end = EcFixture.CLOCK.instant().plusSeconds(180);
        EcStore inTime = volumes.storeAt(InstantSource.fixed(end));
        inTime.load();
        assertThat(inTime.removeExpired()).isEmpty();
        inTime.close();
        EcStore late = volumes.storeAt(InstantSource.fixed(end.plusSeconds(1)));
        late.load();
        assertThat(late.removeExpired()).containsExactly(SEVEN.id());
        assertThat(late.volume(SEVEN.id())).isEmpty();
        assertThat(volumes.disk.list(DATA)).isEmpty();
    }

    /** A server was offline while the volume was decoded, the file was stored again, and the volume was re-encoded. */
    @Test
    void ignoresDeletionsFromEarlierEncoding() throws Exception {
        Encoded earlier = encoded(10);
        long key = earlier.files.keySet().iterator().next();
        earlier.volume.delete(key);
        EcFixture offline = volumes;

        volumes = new EcFixture(EcFixture.SMALL, "/data");
        Volume plain = volumes.create("7");
        EcFixture.put(plain, key, new byte[10]);
        plain.markReadOnly(false, true);
        EcStore store = volumes.storeAt(InstantSource.offset(EcFixture.CLOCK, Duration.ofDays(1)));
        store.encode(plain, ShardRatio.DEFAULT, () -> false);
        store.mount(SEVEN, ShardRatio.DEFAULT.allBits());
        EcVolume later = store.volume(SEVEN.id()).orElseThrow();

        store.receiveDeletions(later, (suffix, target) -> {
            volumes.write(target, offline.bytes(DATA.resolve("7" + suffix)));
            return true;
        });

        assertThat(later.isDeleted(key)).isFalse();
    }

    @Test
    void rejectsEncodingOfWritableVolume() throws Exception {
        Volume plain = volumes.create("7");
        EcFixture.put(plain, 1, new byte[10]);
        EcStore store = volumes.store();
        assertThatThrownBy(() -> store.encode(plain, ShardRatio.DEFAULT, () -> false))
                .hasMessageContaining("mark it read-only first");
        plain.markReadOnly(false, false);
        assertThatThrownBy(() -> store.encode(plain, ShardRatio.DEFAULT, () -> true))
                .hasMessageContaining("cancelled");
        assertThat(volumes.disk.list(DATA)).containsExactly("7.dat", "7.idx", "7.vif");
    }
}
