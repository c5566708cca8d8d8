package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.core.DiskFault;
import dev.kelpfs.storage.DirectoryReport;
import dev.kelpfs.storage.StoreReport;
import dev.kelpfs.storage.VolumeReport;
import dev.kelpfs.storage.ec.EcShardReport;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.volume.heartbeat.NodeSnapshot.ReportedVolume;
import dev.kelpfs.wire.master.DiskTag;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeShortInformationMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Converts store reports into protocol messages. Stateless. */
public final class HeartbeatMessages {
    private HeartbeatMessages() {}

    public static NodeSnapshot of(NodeIdentity node, StoreReport store) {
        Heartbeat.Builder head = node.fullBuilder()
                .setMaxFileKey(store.maxKey())
                .setHasNoEcShards(store.shards().isEmpty());
        Map<String, DiskTypeTotals> types = new LinkedHashMap<>();
        for (DirectoryReport directory : store.directories()) {
            types.merge(directory.diskType().tag(), DiskTypeTotals.of(directory), DiskTypeTotals::plus);
            add(head, directory);
        }
        types.forEach((type, sum) -> head.addMaxVolumeCounts(
                        OfDiskType.newBuilder().setDiskType(type).setNumber(sum.maxVolumes))
                .addDiskTotalBytes(OfDiskType.newBuilder().setDiskType(type).setNumber(sum.totalBytes))
                .addDiskFreeBytes(OfDiskType.newBuilder().setDiskType(type).setNumber(sum.freeBytes)));
        return new NodeSnapshot(
                head.build(),
                volumes(store),
                notReported(store),
                store.shards().stream().map(HeartbeatMessages::message).toList());
    }

    /** Totals across all directories with the same disk type. */
    private record DiskTypeTotals(long maxVolumes, long totalBytes, long freeBytes) {
        static DiskTypeTotals of(DirectoryReport directory) {
            return new DiskTypeTotals(
                    directory.effectiveMaxVolumes(),
                    directory.space().totalBytes(),
                    // Otherwise every vacuum would look like a further shortage, and evict more held data.
                    Math.min(
                            directory.space().totalBytes(), directory.space().freeBytes() + directory.borrowedBytes()));
        }

        DiskTypeTotals plus(DiskTypeTotals other) {
            return new DiskTypeTotals(
                    maxVolumes + other.maxVolumes, totalBytes + other.totalBytes, freeBytes + other.freeBytes);
        }
    }

    private static void add(Heartbeat.Builder head, DirectoryReport directory) {
        head.addLocationUuids(directory.uuid())
                .addDiskTags(DiskTag.newBuilder()
                        .setDiskId(directory.diskId())
                        .addAllTags(directory.tags())
                        .addAllTags(
                                directory.fault().map(DiskFault::toTag).stream().toList())
                        .setType(directory.diskType().tag())
                        .setMaxVolumeCount(directory.effectiveMaxVolumes()));
    }

    private static List<ReportedVolume> volumes(StoreReport store) {
        return store.volumes().stream()
                .map(HeartbeatMessages::message)
                .map(ReportedVolume::of)
                .toList();
    }

    private static List<VolumeShortInformationMessage> notReported(StoreReport store) {
        Stream<VolumeShortInformationMessage> unserved = Stream.concat(
                        store.taken().stream(), store.withheld().stream())
                .map(id -> VolumeShortInformationMessage.newBuilder()
                        .setId(id.bits())
                        .build());
        Stream<VolumeShortInformationMessage> deleted = Stream.concat(
                        store.deleted().stream(), store.expired().stream())
                .map(id -> VolumeShortInformationMessage.newBuilder()
                        .setId(id.bits())
                        .setVersion(RecordVersion.V3.number())
                        .build());
        return Stream.concat(unserved, deleted).toList();
    }

    private static VolumeEcShardInformationMessage message(EcShardReport shards) {
        return VolumeEcShardInformationMessage.newBuilder()
                .setId(shards.name().id().bits())
                .setCollection(shards.name().collection().text())
                .setEcIndexBits(shards.shardBits())
                .addAllShardSizes(shards.shardBytes())
                .setFileCount(shards.files())
                .setDeleteCount(shards.deletedFiles())
                .setDiskType(shards.diskType().tag())
                .setDiskId(shards.diskId())
                .setExpireAtSec(shards.expireAtEpochSeconds())
                .setEncodeTsNs(shards.encodeEpochNanos())
                .build();
    }

    private static VolumeInformationMessage message(VolumeReport volume) {
        return VolumeInformationMessage.newBuilder()
                .setId(volume.id().bits())
                .setSize(volume.datBytes())
                .setCollection(volume.collection().text())
                .setFileCount(volume.files())
                .setDeleteCount(volume.deleted())
                .setDeletedByteCount(volume.deletedBytes())
                .setReadOnly(volume.readOnly())
                .setReplicaPlacement(volume.placement().toByte())
                .setVersion(volume.version())
                .setTtl(volume.ttl().toWire())
                .setCompactRevision(volume.revision())
                .setModifiedAtSecond(volume.modifiedEpochSeconds())
                .setDiskType(volume.diskType().tag())
                .setDiskId(volume.diskId())
                .setRemoteStorageName(
                        volume.tierObject().map(TierObject::backend).orElse(""))
                .setRemoteStorageKey(volume.tierObject().map(TierObject::key).orElse(""))
                .build();
    }
}
