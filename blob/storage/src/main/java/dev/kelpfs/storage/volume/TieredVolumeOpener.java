package dev.kelpfs.storage.volume;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.Superblock;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.repair.LoadedIndex;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Opens a volume whose data file is in a remote tier. Its index is never rebuilt, because it is the only record of the
 * deletions since the upload.
 *
 * <p>Source: docs/protocol/disk-format.md, Tiered volumes.
 */
final class TieredVolumeOpener {
    private TieredVolumeOpener() {}

    /**
     * Opens the volume without waiting for the tier.
     *
     * @throws TierPendingException if the tier has not been reached yet
     * @throws VolumeRejectedException if the index is missing or belongs to another data file
     */
    static Volume open(VolumeContext context, VolumeFiles files, VolumeInfo info, TierObject object)
            throws IOException {
        Disk disk = context.disk();
        if (!disk.exists(files.idx())) {
            throw new VolumeRejectedException(files.idx() + " is missing, and the data is in a remote tier;"
                    + " copy the volume from another replica, or restore the index file");
        }
        boolean isKept = disk.exists(files.dat()) && disk.size(files.dat()) == object.bytes();
        DiskFile dat = isKept ? disk.open(files.dat(), Open.READ) : remote(context.tier(), files, object);
        try {
            return open(context.onTierThreads(), files, info, object, dat);
        } catch (IOException | RuntimeException | Error e) {
            dat.close();
            throw e;
        }
    }

    private static DiskFile remote(RemoteTier tier, VolumeFiles files, TierObject object) throws TierPendingException {
        ByteBuffer superblock =
                tier.superblock(files.name(), object).orElseThrow(() -> new TierPendingException(object));
        return new TierFile(tier, object, superblock);
    }

    private static Volume open(
            VolumeContext context, VolumeFiles files, VolumeInfo info, TierObject object, DiskFile dat)
            throws IOException {
        Superblock superblock = Superblock.read(dat, files.dat());
        RecordVersion version = RecordVersion.of(info.version()).orElse(superblock.version());
        ReplicaPlacement placement =
                info.replication().isEmpty() ? superblock.placement() : ReplicaPlacement.parse(info.replication());
        LoadedIndex loaded = LoadedIndex.load(context.disk(), context.random(), files, version, object.bytes(), true);
        if (loaded.replay().reachesBeyond()) {
            loaded.close();
            throw new VolumeRejectedException(files.idx() + " refers to records beyond the end of " + object
                    + "; copy the volume from another replica, or restore the index file");
        }
        FileGeneration generation = new FileGeneration(
                dat, loaded.file(), files.dat(), loaded.index(), version, superblock.revision(), context.diskThreads());
        generation.isTiered = true;
        long end = Math.ceilDiv(object.bytes(), RecordVersion.UNIT_BYTES) * RecordVersion.UNIT_BYTES;
        VolumeWriter writer = new VolumeWriter(
                superblock.ttl(),
                context,
                loaded.counters(),
                new DataHashes(0),
                new AppendLog(generation, end, loaded.replay().rows() * IndexRow.BYTES, 0),
                object.modifiedEpochSeconds(),
                object.modifiedEpochSeconds());
        ReadOnlyState readOnly =
                ReadOnlyState.WRITABLE.with(ReadOnlyCause.TIERED, "its data is in remote tier " + object.backend());
        if (info.readOnly() && !info.readOnlyCanDelete())
            readOnly = readOnly.with(ReadOnlyCause.MARKED, "marked read-only in " + files.vif());
        return new Volume(context, files, generation, superblock.ttl(), placement, info, writer, readOnly, true);
    }
}
