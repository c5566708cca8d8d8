package dev.kelpfs.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.RemoteTier;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TierConversionTest {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1_700_000_000));
    private static final Path DATA = Path.of("/data");
    private static final Path OTHER = Path.of("/other");
    private static final VolumeId ID = new VolumeId(7);
    private static final int KEYS = 4;

    private final Seed seed = Seed.announced("TierConversionTest");
    private final Random random = new Random(seed.value());
    private final Bucket bucket = new Bucket();
    private final MemoryDisk disk = new MemoryDisk(CLOCK, 1L << 30);

    private static final class Bucket implements RemoteTier {
        final Map<String, byte[]> objects = new ConcurrentHashMap<>();

        void put(TierObject object, DiskFile dat) throws IOException {
            ByteBuffer content = ByteBuffer.allocate((int) object.bytes());
            dat.read(content, 0);
            objects.put(object.key(), content.array());
        }

        @Override
        public Optional<ByteBuffer> superblock(VolumeName volume, TierObject object) {
            return Optional.of(ByteBuffer.wrap(objects.get(object.key()), 0, 8));
        }

        @Override
        public void read(TierObject object, ByteBuffer target, long offset) {
            target.put(objects.get(object.key()), (int) offset, target.remaining());
        }

        @Override
        public Executor threads() {
            return Runnable::run;
        }

        @Override
        public void abandoned(VolumeName volume, TierObject object) {}
    }

    /** A store with one volume. */
    private record Server(Store store, StoreEnvironment environment) implements AutoCloseable {
        Volume volume() {
            return store.volume(ID).orElseThrow(() -> new AssertionError("not served: " + store.rejected()));
        }

        TierConversion conversion() {
            return new TierConversion(store, environment, volume(), () -> false, _ -> {});
        }

        @Override
        public void close() throws IOException {
            store.close();
        }
    }

    private Server open(Disk on, Path directory) throws IOException {
        on.createDirectories(directory);
        StoreEnvironment environment = new StoreEnvironment(on, CLOCK, Ticker.system(), random, bucket);
        DataDirectoryOptions options =
                new DataDirectoryOptions(directory, DiskType.HDD, 3, MinFreeSpace.DEFAULT, List.of());
        return new Server(
                Store.open(
                        new StoreOptions(
                                List.of(options), Optional.empty(), 1, 16, Durability.POWER_LOSS, Duration.ZERO),
                        environment),
                environment);
    }

    private static byte[] content(long key) {
        byte[] content = new byte[(int) key * 100];
        Arrays.fill(content, (byte) key);
        return content;
    }

    /** Creates the volume, with the files in the given order. */
    private void create(Path directory, long... keys) throws IOException {
        try (Server server = open(disk, directory)) {
            server.store.allocate(
                    new NewVolume(ID, CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD, 0));
            for (long key : keys) {
                NeedleDraft draft = NeedleDraft.of(new NeedleKey(key), new Cookie(7))
                        .data(ByteBuffer.wrap(content(key)))
                        .build();
                server.volume().append(draft, Durability.POWER_LOSS);
            }
        }
    }

    private void upload(Server server) throws IOException {
        server.volume().markReadOnly(false, false);
        server.conversion().upload("s3", "default", false, bucket::put);
    }

    private static void deleteFirst(Server server) throws IOException {
        server.volume().delete(new NeedleKey(1), Optional.of(new Cookie(7)), Durability.POWER_LOSS);
    }

    private static void assertAllButFirstReadable(Server server) throws IOException {
        assertThat(server.volume().find(new NeedleKey(1))).isNotInstanceOf(FindResult.Hit.class);
        for (long key = 2; key <= KEYS; key++) {
            try (FindResult.Hit hit = (FindResult.Hit) server.volume().find(new NeedleKey(key))) {
                assertThat(hit.needle().readRecord().data()).isEqualTo(ByteBuffer.wrap(content(key)));
            }
        }
    }

    private enum Change {
        UPLOAD,
        DOWNLOAD,
        /** A regular replica receives the index of a tiered one, whose records are in another order. */
        REPLACE
    }

    private void run(Change change, Server server) throws IOException {
        switch (change) {
            case UPLOAD -> upload(server);
            case DOWNLOAD -> server.conversion().download();
            case REPLACE -> {
                VolumeName name = server.volume().files().name();
                try (IncomingVolume incoming =
                        ((ReceiveResult.Receiving) server.store.receive(name, DiskType.HDD, 0)).volume()) {
                    for (Path target :
                            List.of(incoming.files().idx(), incoming.files().vif())) {
                        try (DiskFile file = server.environment.disk().open(target, Open.CREATE_NEW)) {
                            file.write(ByteBuffer.wrap(disk.snapshot().get(OTHER.resolve(target.getFileName()))), 0);
                            file.sync();
                        }
                    }
                    server.store.accept(incoming);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void survivesCrashAtEveryDiskCall(Change change) throws Exception {
        create(DATA, 1, 2, 3, 4);
        create(OTHER, 4, 3, 2, 1);
        try (Server server = open(disk, DATA);
                Server other = open(disk, OTHER)) {
            if (change == Change.DOWNLOAD) upload(server);
            if (change == Change.REPLACE) upload(other);
            deleteFirst(server);
            deleteFirst(other);
        }
        Map<String, byte[]> objects = new HashMap<>(bucket.objects);
        for (int call = 1; ; call++) {
            bucket.objects.keySet().retainAll(objects.keySet());
            FaultyDisk faulty = new FaultyDisk(
                    MemoryDisk.of(CLOCK, 1L << 30, disk.directories(), disk.snapshot()), FaultPlan.crashAt(call, 0));
            try (Server server = open(faulty, DATA)) {
                if (!faulty.hasCrashed()) run(change, server);
            } catch (IOException e) {
                if (!faulty.hasCrashed()) throw e;
            }
            if (!faulty.hasCrashed()) {
                assertThat(call).isGreaterThan(10);
                return;
            }
            Map<String, byte[]> atCrash = new HashMap<>(bucket.objects);
            for (MemoryDisk after : List.of(
                    faulty.afterProcessDeath(),
                    faulty.afterPowerLoss(PowerLossChoices.random(new SplittableRandom(random.nextLong()))))) {
                bucket.objects.keySet().retainAll(atCrash.keySet());
                try (Server server = open(after, DATA)) {
                    assertAllButFirstReadable(server);
                    run(change, server);
                    assertAllButFirstReadable(server);
                    assertThat(after.exists(DATA.resolve("7.dat"))).isEqualTo(change == Change.DOWNLOAD);
                    assertThat(bucket.objects).as("no object is left behind").hasSize(1);
                } catch (IOException | AssertionError e) {
                    throw new AssertionError("crash at call " + call + " of seed " + seed, e);
                }
            }
        }
    }

    @Test
    void downloadRecordsDeletionsInTheDataFile() throws Exception {
        create(DATA, 1, 2, 3, 4);
        try (Server server = open(disk, DATA)) {
            upload(server);
            deleteFirst(server);
            server.conversion().download();
        }
        disk.delete(DATA.resolve("7.idx"));
        try (Server server = open(disk, DATA)) {
            assertAllButFirstReadable(server);
        }
    }

    @Test
    void corruptObjectIsNeitherAcceptedNorServedNorDownloaded() throws Exception {
        create(DATA, 4);
        try (Server server = open(disk, DATA)) {
            server.volume().markReadOnly(false, false);
            assertThatThrownBy(() -> server.conversion().upload("s3", "default", false, (object, dat) -> {
                        bucket.put(object, dat);
                        bucket.objects.get(object.key())[100] ^= 1;
                    }))
                    .hasMessageContaining("differs from");
            assertThat(server.volume().tierObject()).isEmpty();

            upload(server);
            bucket.objects.values().forEach(object -> object[100] ^= 1);
            try (FindResult.Hit hit = (FindResult.Hit) server.volume().find(new NeedleKey(4))) {
                assertThatThrownBy(hit.needle()::readRecord).isInstanceOf(CorruptRecordException.class);
            }
            assertThatThrownBy(server.conversion()::download).hasMessageContaining("1 corrupt files");
            assertThat(server.volume().tierObject()).isPresent();
        }
    }
}
