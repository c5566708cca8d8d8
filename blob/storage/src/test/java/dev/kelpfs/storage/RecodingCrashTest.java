package dev.kelpfs.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.ec.CompactDecoder;
import dev.kelpfs.storage.ec.EcParameters;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.StripedRecords;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.volume.DeviceWatch;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Crashes a server at every mutating or syncing disk call while it decodes a volume, deletes the shards and encodes the
 * volume with another ratio. Afterwards some form of the volume must be readable, and every form must have exactly the
 * live files.
 */
class RecodingCrashTest {
    private static final Path DATA = Path.of("/data");
    private static final VolumeName NAME = new VolumeName(CollectionName.DEFAULT, new VolumeId(1));
    private static final int DELETED = 1;
    private static final int KEYS = 3;

    /** The clock stands still, so the second run must get a greater id by other means. */
    private static Store open(Disk disk) throws IOException {
        DataDirectoryOptions directory =
                new DataDirectoryOptions(DATA, DiskType.HDD, 3, MinFreeSpace.DEFAULT, List.of());
        StoreOptions options =
                new StoreOptions(List.of(directory), Optional.empty(), 1, 64, Durability.PROCESS_DEATH, Duration.ZERO);
        return Store.openUnlogged(
                options,
                new StoreEnvironment(
                        disk, () -> Instant.ofEpochSecond(1_700_000_000), () -> 0, new SplittableRandom(1)));
    }

    private static FaultyDisk encoded() throws IOException {
        MemoryDisk memory = new MemoryDisk();
        memory.createDirectories(DATA);
        FaultyDisk disk = new FaultyDisk(memory, FaultPlan.NONE);
        try (Store store = open(disk)) {
            NewVolume spec =
                    new NewVolume(NAME.id(), NAME.collection(), ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 0);
            Volume volume = ((AllocateResult.Allocated) store.allocate(spec)).volume();
            for (int key = 1; key <= KEYS; key++)
                volume.append(
                        NeedleDraft.of(new NeedleKey(key), new Cookie(1))
                                .data(ByteBuffer.allocate(100 * key))
                                .build(),
                        Durability.POWER_LOSS);
            volume.markReadOnly(true, true);
            encode(store, volume, new ShardRatio(1, 1)).delete(DELETED);
        }
        return disk;
    }

    private static EcVolume encode(Store store, Volume volume, ShardRatio ratio) throws IOException {
        store.shards().encode(volume, ratio, () -> false);
        store.shards().mount(NAME, -1);
        store.delete(NAME.id(), false);
        return store.shards().volume(NAME.id()).orElseThrow();
    }

    private static void recode(FaultyDisk disk) {
        try (Store store = open(disk)) {
            EcVolume old = store.shards().volume(NAME.id()).orElseThrow();
            CompactDecoder decoder = store.shards()
                    .compactDecoder(old, old::readShard, new ByteRateLimiter(0, () -> 0, Sleeper.sleeping(), () -> {}));
            Volume plain;
            try (IncomingVolume incoming = ((ReceiveResult.Receiving) store.receiveDecoded(old, 1000)).volume()) {
                decoder.write(incoming.files(), ReplicaPlacement.parse("001"));
                plain = store.accept(incoming);
            }
            decoder.verify(plain);
            assertThat(plain.stats().revision()).isEqualTo(1);
            assertThat(plain.stats().files()).isEqualTo(KEYS - 1);
            store.shards().remove(NAME, -1);
            EcParameters next = encode(store, plain, new ShardRatio(2, 1)).parameters();
            assertThat(next.encodeEpochNanos()).isGreaterThan(old.parameters().encodeEpochNanos());
            assertThat(next.replication()).isEqualTo("001");
        } catch (IOException | RuntimeException e) {
            if (!disk.hasCrashed()) throw new AssertionError("the conversion failed", e);
        }
    }

    private static void check(Disk left, String description) throws IOException {
        try (Store store = open(left)) {
            Optional<Volume> plain = store.volume(NAME.id());
            // All records are in the first shard.
            Optional<EcVolume> shards =
                    store.shards().volume(NAME.id()).filter(volume -> (volume.shardBits() & 1) != 0);
            assertThat(plain.isPresent() || shards.isPresent()).as(description).isTrue();
            for (int key = 1; key <= KEYS; key++) {
                if (plain.isPresent()) {
                    FindResult found = plain.get().find(new NeedleKey(key));
                    assertThat(found instanceof FindResult.Hit)
                            .as("%s: key %d", description, key)
                            .isEqualTo(key != DELETED);
                    if (found instanceof FindResult.Hit hit) {
                        try (hit) {
                            hit.needle().verify();
                        }
                    }
                }
                if (shards.isEmpty()) continue;
                long entry = shards.get().find(key);
                assertThat(IndexEntry.isLive(entry))
                        .as("%s: key %d in the shards", description, key)
                        .isEqualTo(key != DELETED);
                // Only the first run has a row for the deleted file.
                assertThat(shards.get().parameters().ratio().data())
                        .as(description)
                        .isEqualTo(shards.get().files() == KEYS ? 1 : 2);
                if (key != DELETED)
                    new FoundNeedle(
                                    DeviceWatch.NONE,
                                    new StripedRecords(shards.get(), shards.get()::readShard),
                                    key,
                                    entry)
                            .verify();
            }
            assertThat(left.list(DATA))
                    .as(description)
                    .noneMatch(name -> name.contains(".cp") || name.endsWith(".note"));
        }
    }

    @Test
    void crashLeavesExactlyTheLiveFiles() throws IOException {
        FaultyDisk start = encoded();
        FaultyDisk whole = new FaultyDisk(start.afterProcessDeath(), FaultPlan.NONE);
        recode(whole);
        check(whole.afterProcessDeath(), "no crash");
        assertThat(whole.calls()).isGreaterThan(50);
        for (int call = 1; call <= whole.calls(); call++) {
            FaultyDisk crashing = new FaultyDisk(start.afterProcessDeath(), FaultPlan.crashAt(call, 1));
            recode(crashing);
            check(crashing.afterProcessDeath(), "process crash in call " + call);
            check(
                    crashing.afterPowerLoss(PowerLossChoices.random(new SplittableRandom(call))),
                    "power loss in call " + call);
        }
    }
}
