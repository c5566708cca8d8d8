package dev.kelpfs.volume.ec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.storage.ec.EcDirectory;
import dev.kelpfs.storage.ec.EcEnvironment;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.StripeLayout.BlockSizes;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeContext;
import dev.kelpfs.storage.volume.VolumeOpener;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.volume.RunningServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TestDirectories.class)
class EcDeletionsIT {
    private static final VolumeName NAME = VolumeName.parse("7").orElseThrow();
    private static final ServerAddress SELF = ServerAddress.of("10.0.0.1", 8080);
    private static final long KEY = 1;

    /**
     * A server that joins before the lookup is sent the deletion; one that joins after it finds the deletion in the
     * journal.
     */
    @Test
    void holdersAreLookedUpAfterTheDeletionIsInTheJournal() throws Exception {
        try (EcStore store = storeWithOneFile();
                RpcChannels channels = new RpcChannels(EcDeletionsIT::noOtherServer)) {
            EcVolume volume = store.volume(NAME.id()).orElseThrow();
            List<Integer> deletedAtLookups = new ArrayList<>();
            ShardLocations locations = new ShardLocations(
                    _ -> {
                        deletedAtLookups.add(volume.deletedFiles());
                        return Optional.of(Map.of(0, List.of(SELF)));
                    },
                    () -> 0);
            locations.holders(NAME.id());

            deletions(store, channels, locations).delete(volume, KEY);

            assertThat(deletedAtLookups)
                    .as("deleted file count at the read's lookup and at the deletion's lookup")
                    .containsExactly(0, 1);
        }
    }

    /**
     * Masters keep listing a server for a while after it dies. The live server only has to respond here, so it needs no
     * shards.
     */
    @Test
    void unreachableHolderDoesNotAbortOtherCalls(TestDirectory directory) throws Exception {
        try (EcStore store = storeWithOneFile();
                PortPair unused = PortPair.reserve();
                RunningServer live = RunningServer.start(Files.createDirectory(directory.resolve("living")));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                RpcRuntime runtime = RpcRuntime.start(1, threads);
                RpcChannels channels = new RpcChannels(runtime)) {
            ServerAddress dead = new ServerAddress("127.0.0.1", unused.http(), unused.grpc());
            ShardLocations locations =
                    new ShardLocations(_ -> Optional.of(Map.of(0, List.of(SELF, dead, live.address()))), () -> 0);
            EcDeletions deletions = deletions(store, channels, locations);

            assertThatNoException()
                    .isThrownBy(() -> deletions.delete(store.volume(NAME.id()).orElseThrow(), KEY));
        }
    }

    private static EcDeletions deletions(EcStore store, RpcChannels channels, ShardLocations locations) {
        return new EcDeletions(
                new ShardCalls(channels),
                locations,
                new LocalCopies(store, _ -> Optional.empty()),
                _ -> Optional.of(List.of()),
                SELF::http);
    }

    private static <T> T noOtherServer(ServerAddress server) {
        throw new AssertionError(server + " has no shards");
    }

    private static EcStore storeWithOneFile() throws IOException {
        InstantSource clock = InstantSource.fixed(Instant.ofEpochSecond(1_700_000_000));
        SplittableRandom random = new SplittableRandom(1);
        MemoryDisk disk = new MemoryDisk(clock, 1L << 30);
        Path data = Path.of("/data");
        disk.createDirectories(data);
        VolumeContext context = new VolumeContext(disk, clock, Runnable::run, random);
        Volume plain =
                VolumeOpener.create(context, new VolumeFiles(NAME, data, data), ReplicaPlacement.SINGLE, Ttl.NONE, 0);
        plain.append(
                NeedleDraft.of(new NeedleKey(KEY), new Cookie(7))
                        .data(ByteBuffer.allocate(10))
                        .build(),
                Durability.PROCESS_DEATH);
        plain.markReadOnly(false, true);
        EcStore store = new EcStore(
                new EcEnvironment(disk, clock, random, new BlockSizes(4096, 512)),
                List.of(new EcDirectory(0, data, data, DiskType.HDD, context)));
        store.encode(plain, ShardRatio.DEFAULT, () -> false);
        plain.unmount(true);
        store.mount(NAME, ShardRatio.DEFAULT.allBits());
        return store;
    }
}
