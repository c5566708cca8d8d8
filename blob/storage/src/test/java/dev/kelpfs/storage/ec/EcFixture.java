package dev.kelpfs.storage.ec;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.ec.StripeLayout.BlockSizes;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeContext;
import dev.kelpfs.storage.volume.VolumeOpener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Test fixture: a disk with directories and volumes to erasure-code. */
final class EcFixture {
    static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1_700_000_000));
    /** Small enough that a volume of a few kilobytes has rows of both large and small blocks. */
    static final BlockSizes SMALL = new BlockSizes(4096, 512);

    final MemoryDisk disk = new MemoryDisk(CLOCK, 1L << 30);
    final List<EcDirectory> directories = new ArrayList<>();
    private final BlockSizes blocks;

    EcFixture(BlockSizes blocks, String... directoryNames) throws IOException {
        this.blocks = blocks;
        for (String name : directoryNames) {
            Path path = Path.of(name);
            disk.createDirectories(path);
            directories.add(new EcDirectory(directories.size(), path, path, DiskType.HDD, context(disk)));
        }
    }

    static VolumeContext context(Disk disk) {
        return new VolumeContext(disk, CLOCK, Runnable::run, new SplittableRandom(1));
    }

    EcStore store() {
        return storeAt(CLOCK);
    }

    EcStore storeAt(InstantSource clock) {
        return new EcStore(new EcEnvironment(disk, clock, new Random(5), blocks), directories);
    }

    VolumeFiles files(String base) {
        Path data = directories.getFirst().data();
        return new VolumeFiles(VolumeName.parse(base).orElseThrow(), data, data);
    }

    Volume create(String base) throws IOException {
        return create(base, Ttl.NONE);
    }

    Volume create(String base, Ttl ttl) throws IOException {
        return VolumeOpener.create(context(disk), files(base), ReplicaPlacement.SINGLE, ttl, 0);
    }

    Volume open(String base) throws IOException {
        return VolumeOpener.open(context(disk), files(base)).orElseThrow();
    }

    static void put(Volume volume, long key, byte[] data) throws IOException {
        NeedleDraft draft = NeedleDraft.of(new NeedleKey(key), new Cookie(7))
                .data(ByteBuffer.wrap(data))
                .build();
        volume.append(draft, Durability.PROCESS_DEATH);
    }

    byte[] bytes(Path path) throws IOException {
        try (DiskFile file = disk.open(path, Open.READ)) {
            ByteBuffer all = ByteBuffer.allocate((int) file.size());
            while (all.hasRemaining() && file.read(all, all.position()) > 0) {}
            return all.array();
        }
    }

    void write(Path path, byte[] bytes) throws IOException {
        disk.delete(path);
        try (DiskFile file = disk.open(path, Open.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(bytes), 0);
        }
    }
}
