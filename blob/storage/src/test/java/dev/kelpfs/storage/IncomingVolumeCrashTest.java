package dev.kelpfs.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Crashes a server that is receiving a volume at every mutating or syncing disk call. Afterwards it must have either
 * the old replica or the complete new one.
 */
class IncomingVolumeCrashTest {
    private static final Path DATA = Path.of("/data");
    private static final VolumeId ID = new VolumeId(1);
    private static final int LOSSES = 12;

    private static Store open(Disk disk) throws IOException {
        DataDirectoryOptions directory =
                new DataDirectoryOptions(DATA, DiskType.HDD, 3, MinFreeSpace.DEFAULT, List.of());
        StoreOptions options =
                new StoreOptions(List.of(directory), Optional.empty(), 1, 64, Durability.PROCESS_DEATH, Duration.ZERO);
        InstantSource clock = () -> Instant.ofEpochSecond(1_700_000_000);
        return Store.open(options, new StoreEnvironment(disk, clock, () -> 0, new SplittableRandom(1)));
    }

    private static MemoryDisk disk() throws IOException {
        MemoryDisk disk = new MemoryDisk();
        disk.createDirectories(DATA);
        return disk;
    }

    /** Returns a disk with a volume that contains the given keys. */
    private static MemoryDisk diskWith(long... keys) throws IOException {
        MemoryDisk disk = disk();
        try (Store store = open(disk)) {
            NewVolume spec =
                    new NewVolume(ID, CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 0);
            Volume volume = ((AllocateResult.Allocated) store.allocate(spec)).volume();
            for (long key : keys) {
                volume.append(
                        NeedleDraft.of(new NeedleKey(key), new Cookie(1))
                                .data(ByteBuffer.wrap(new byte[] {(byte) key}))
                                .build(),
                        Durability.POWER_LOSS);
            }
        }
        return disk;
    }

    private static Map<String, byte[]> files(Disk disk) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        for (String name : List.of("1.dat", "1.idx", "1.vif")) {
            try (DiskFile file = disk.open(DATA.resolve(name), Open.READ)) {
                ByteBuffer content = ByteBuffer.allocate((int) file.size());
                while (content.hasRemaining()) file.read(content, content.position());
                files.put(name, content.array());
            }
        }
        return files;
    }

    /** Receives a volume; returns whether it was accepted before the crash. */
    private static boolean receive(FaultyDisk disk, Map<String, byte[]> copy) {
        try (Store store = open(disk)) {
            VolumeName name = new VolumeName(CollectionName.DEFAULT, ID);
            try (IncomingVolume incoming =
                    ((ReceiveResult.Receiving) store.receive(name, DiskType.HDD, 100)).volume()) {
                for (Map.Entry<String, byte[]> each : copy.entrySet()) {
                    try (DiskFile file =
                            disk.open(incoming.files().dat().resolveSibling(each.getKey()), Open.CREATE_NEW)) {
                        file.write(ByteBuffer.wrap(each.getValue()), 0);
                        file.sync();
                    }
                }
                store.accept(incoming);
                return !disk.hasCrashed();
            }
        } catch (IOException | IllegalStateException e) {
            if (!disk.hasCrashed()) throw new AssertionError("the copy failed", e);
            return false;
        }
    }

    private static void check(
            Disk left, TreeSet<Long> before, TreeSet<Long> after, boolean accepted, String description)
            throws IOException {
        try (Store store = open(left)) {
            TreeSet<Long> found = new TreeSet<>();
            Optional<Volume> volume = store.volume(ID);
            for (long key = 1; volume.isPresent() && key <= 3; key++) {
                if (!(volume.get().find(new NeedleKey(key)) instanceof FindResult.Hit(FoundNeedle needle))) continue;
                try (needle) {
                    needle.verify();
                    found.add(key);
                }
            }
            if (accepted) assertThat(found).as(description).isEqualTo(after);
            else assertThat(found).as(description).isIn(before, after);
            assertThat(left.list(DATA))
                    .as(description)
                    .noneMatch(name -> name.contains(".cp") || name.equals(".kelp-incoming"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void crashLeavesOldOrNewReplica(boolean replaces) throws IOException {
        Map<String, byte[]> copy = files(diskWith(2, 3));
        TreeSet<Long> before = new TreeSet<>(replaces ? List.of(1L) : List.of());
        TreeSet<Long> after = new TreeSet<>(List.of(2L, 3L));
        FaultyDisk whole = new FaultyDisk(replaces ? diskWith(1) : disk(), FaultPlan.NONE);
        assertThat(receive(whole, copy)).isTrue();
        check(whole.afterProcessDeath(), before, after, true, "no crash");
        assertThat(whole.calls()).isGreaterThan(20);
        for (int call = 1; call <= whole.calls(); call++) {
            FaultyDisk crashing = new FaultyDisk(replaces ? diskWith(1) : disk(), FaultPlan.crashAt(call, 1));
            boolean accepted = receive(crashing, copy);
            check(crashing.afterProcessDeath(), before, after, accepted, "process crash in call " + call);
            SplittableRandom random = new SplittableRandom(call);
            for (int loss = 0; loss < LOSSES; loss++) {
                check(
                        crashing.afterPowerLoss(PowerLossChoices.random(random)),
                        before,
                        after,
                        accepted,
                        "power loss " + loss + " in call " + call);
            }
        }
    }
}
