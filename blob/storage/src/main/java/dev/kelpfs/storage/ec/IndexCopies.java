package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeInfoFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Keeps the files that are needed to read a volume (index, volume info and checksums) next to each of its shards, so that
 * they survive every disk failure that the shards survive. Not thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Encoding a volume.
 */
final class IndexCopies {
    private static final int BUFFER_BYTES = 1 << 20;

    private final Disk disk;
    private final EcFileSearch search;

    IndexCopies(Disk disk, EcFileSearch search) {
        this.disk = disk;
        this.search = search;
    }

    /** Durably creates the missing copies, and lets the volume fall back on them. */
    void complete(EcVolume volume) throws IOException {
        Set<EcFiles> places = new LinkedHashSet<>();
        for (int number : ShardBits.numbers(volume.shardBits())) {
            ShardFile shard = volume.shard(number);
            if (shard != null && !shard.hasVanished())
                places.add(shard.directory().files(volume.name()));
        }
        // A separate index directory is shared by all disks, so a copy in it does not count if there are several.
        if (places.size() == 1 && places.iterator().next().indexes().stream().anyMatch(volume.index()::uses)) return;
        for (EcFiles place : places) {
            boolean isCurrent = search.isOfLatestRun(place);
            if (!isCurrent || !disk.exists(place.ecx())) copy(search.index(volume.name()), place.ecx());
            for (EcFiles other : places) {
                if (!disk.exists(place.ecsum()) && disk.exists(other.ecsum())) copy(other.ecsum(), place.ecsum());
            }
            // A regular volume in this directory owns the info file.
            if (!isCurrent && !disk.exists(place.data().resolve(volume.name() + ".dat"))) {
                VolumeInfo info = VolumeInfoFile.read(
                                disk, search.latest(volume.name()).vif())
                        .orElseThrow();
                VolumeInfoFile.write(disk, place.vif(), info.withReadOnly(false, false, info.expireAtEpochSeconds()));
            }
            volume.index().addCopy(disk, place.ecx());
        }
    }

    private void copy(Path from, Path to) throws IOException {
        if (from.equals(to)) return;
        Path staged = EcFiles.staged(to);
        disk.delete(staged);
        try (DiskFile source = disk.open(from, Open.READ);
                DiskFile target = disk.open(staged, Open.CREATE_NEW)) {
            ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, source.size() + 1));
            for (long at = 0; source.read(buffer.clear(), at) >= 0; at += buffer.limit())
                target.write(buffer.flip(), at);
            target.sync();
        }
        disk.rename(staged, to);
        StagedFile.syncDirectoryOf(disk, to);
    }
}
