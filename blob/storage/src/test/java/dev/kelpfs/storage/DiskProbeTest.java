package dev.kelpfs.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskFullException;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.disk.probe.DiskProbe;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how a store reacts to a disk that stalls, fails or is full. */
class DiskProbeTest {
    private static final Path DATA = Path.of("/data");
    private static final Path INDEX = Path.of("/index");
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1_700_000_000));

    private final MemoryDisk memory = new MemoryDisk(CLOCK, 1_000_000);
    private volatile FaultPlan plan = FaultPlan.NONE;
    private Store store;
    private Volume volume;
    private DiskProbe probe;

    @BeforeEach
    void start() throws IOException {
        memory.createDirectories(DATA);
        store = open(new FaultyDisk(memory, call -> plan.decide(call)));
        volume = ((AllocateResult.Allocated) store.allocate(newVolume(1))).volume();
        probe = store.newProbes().getFirst();
        probe.open();
    }

    @AfterEach
    void stop() throws IOException {
        plan = FaultPlan.NONE;
        probe.close();
        store.close();
    }

    private static Store open(Disk disk) throws IOException {
        DataDirectoryOptions directory =
                new DataDirectoryOptions(DATA, DiskType.HDD, 8, MinFreeSpace.DEFAULT, List.of());
        return Store.open(
                new StoreOptions(
                        List.of(directory), Optional.of(INDEX), 2, 16, Durability.PROCESS_DEATH, Duration.ZERO),
                new StoreEnvironment(disk, CLOCK, Ticker.system(), new SplittableRandom(3)));
    }

    private static NewVolume newVolume(int id) {
        return new NewVolume(
                new VolumeId(id), CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 0);
    }

    private static NeedleDraft file(long key) {
        return NeedleDraft.of(new NeedleKey(key), new Cookie(7))
                .data(List.of(ByteBuffer.allocate(10)))
                .build();
    }

    private Optional<DiskFault.Kind> fault() {
        return store.report().directories().getFirst().fault().map(DiskFault::kind);
    }

    static List<FaultPlan> failures() {
        return List.of(
                failing(DATA, DiskCall.Kind.WRITE, new FileSystemException("x", null, "the file system is read-only")),
                failing(INDEX, DiskCall.Kind.WRITE, new AccessDeniedException("x")),
                failing(DATA, DiskCall.Kind.SYNC, new DeviceErrorException(DATA, "sync")),
                failing(DATA, DiskCall.Kind.WRITE, new IOException("write failed with errno 117")));
    }

    private static FaultPlan failing(Path directory, DiskCall.Kind kind, IOException failure) {
        return call ->
                call.kind() == kind && call.path().startsWith(directory) ? new Fault.Fail(failure, 0) : Fault.NONE;
    }

    @ParameterizedTest
    @MethodSource("failures")
    void anyPersistentErrorTakesDiskOutOfServiceUntilItEnds(FaultPlan failure) throws IOException {
        plan = failure;
        for (int i = 0; i < DiskProbe.MAX_FAILURES; i++) {
            assertThat(fault()).isEmpty();
            probe.write();
        }
        assertThat(fault()).contains(DiskFault.Kind.FAILED);
        assertThat(store.report().volumes()).singleElement().matches(VolumeReport::readOnly);
        assertThat(volume.tryAppend(file(1))).isInstanceOf(AppendResult.ReadOnly.class);
        assertThat(store.allocate(newVolume(2))).isInstanceOf(AllocateResult.NoSpace.class);

        plan = FaultPlan.NONE;
        probe.write();
        assertThat(fault()).isEmpty();
        assertThat(volume.tryAppend(file(1))).isInstanceOf(AppendResult.Stored.class);
    }

    @Test
    void lackOfSpaceIsNoFailure() throws IOException {
        plan = failing(DATA, DiskCall.Kind.WRITE, new DiskFullException(DATA));
        for (int i = 0; i < DiskProbe.MAX_FAILURES; i++) probe.write();
        assertThat(fault()).isEmpty();
        assertThat(memory.list(DATA)).noneMatch(name -> name.contains("probe"));
    }

    @Test
    void stalledDiskStaysWritableButNotFromEventLoops() throws Exception {
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        CompletableFuture<Void> thawed = new CompletableFuture<>();
        plan = _ -> {
            blocked.complete(null);
            thawed.join();
            return Fault.NONE;
        };
        Thread writer = Thread.ofPlatform().start(probe::write);
        try {
            blocked.join();
            for (int i = 0; i <= DiskProbe.Policy.VOLUMES.stallSeconds(); i++) {
                assertThat(fault()).isEmpty();
                probe.countSecond();
            }
            assertThat(fault()).contains(DiskFault.Kind.STALLED);
            assertThat(volume.readOnly().isWritable()).isTrue();
            assertThat(volume.tryAppend(file(1))).isInstanceOf(AppendResult.Busy.class);
        } finally {
            thawed.complete(null);
            writer.join();
        }
        assertThat(fault()).isEmpty();
        assertThat(volume.tryAppend(file(1))).isInstanceOf(AppendResult.Stored.class);
    }

    @Test
    void opensAndServesReadsWithoutAnyFreeSpace() throws IOException {
        volume.append(file(1), Durability.PROCESS_DEATH);
        store.close();
        memory.delete(DATA.resolve(DirectoryLock.FILE_NAME));
        memory.delete(DATA.resolve(DataDirectory.UUID_FILE));
        try (DiskFile filler = memory.open(Path.of("/filler"), Disk.Open.CREATE)) {
            filler.write(ByteBuffer.allocate((int) memory.space(DATA).freeBytes()), 0);
        }

        store = open(memory);
        assertThat(fault()).contains(DiskFault.Kind.FULL);
        FindResult found = store.volume(new VolumeId(1)).orElseThrow().find(new NeedleKey(1));
        assertThat(found)
                .isInstanceOfSatisfying(
                        FindResult.Hit.class, hit -> hit.needle().close());
    }
}
