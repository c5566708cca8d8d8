package dev.kelpfs.filer.recovery;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Where a cluster is short of its reserve of free space. A pure function of the masters' volume list.
 *
 * <p>Source: docs/undelete.md, When disks run low.
 *
 * @param pools the groups of volumes that are short of bytes
 * @param slots how many volume slots are missing
 * @param slotsByCollection how many slots each collection occupies
 */
record SpaceShortage(List<Pool> pools, long slots, Map<String, Long> slotsByCollection) {
    /**
     * Volumes that share their free space.
     *
     * @param bytes what is missing even after their garbage has been vacuumed; may be negative
     */
    record Pool(List<VolumeInformationMessage> volumes, Set<VolumeId> ids, long bytes) {}

    static SpaceShortage of(VolumeListResponse list, int reservePercent) {
        List<DiskInfo> disks = list.getTopologyInfo().getDataCenterInfosList().stream()
                .flatMap(center -> center.getRackInfosList().stream())
                .flatMap(rack -> rack.getDataNodeInfosList().stream())
                .flatMap(node -> node.getDiskInfosMap().values().stream())
                .toList();
        List<Pool> pools = new ArrayList<>();
        Map<String, List<VolumeInformationMessage>> collections = new TreeMap<>();
        long maxSlots = 0;
        long freeSlots = 0;
        for (DiskInfo disk : disks) {
            maxSlots += disk.getMaxVolumeCount();
            freeSlots += Math.max(0, disk.getFreeVolumeCount());
            disk.getVolumeInfosList()
                    .forEach(volume -> collections
                            .computeIfAbsent(volume.getCollection(), _ -> new ArrayList<>())
                            .add(volume));
            long missing = disk.getDiskTotalBytes() * reservePercent / 100 - disk.getDiskFreeBytes();
            if (missing <= 0) continue;
            Pool pool = pool(disk.getVolumeInfosList(), missing);
            disk.getEcShardInfosList().forEach(shards -> pool.ids.add(new VolumeId(shards.getId())));
            pools.add(pool);
        }
        long slots = Math.max(0, Math.ceilDiv(maxSlots * reservePercent, 100) - freeSlots);
        Map<String, Long> slotsByCollection = new TreeMap<>();
        long limit = list.getVolumeSizeLimitMb() << 20;
        collections.forEach((name, volumes) -> {
            slotsByCollection.put(name, (long) volumes.size());
            // A collection that may not get another volume must make do with those that it has.
            long free = volumes.stream()
                    .mapToLong(volume -> Math.max(0, limit - volume.getSize()))
                    .sum();
            long missing = volumes.size() * limit * reservePercent / 100 - free;
            if (slots > 0 && missing > 0) pools.add(pool(volumes, missing));
        });
        return new SpaceShortage(pools, slots, slotsByCollection);
    }

    private static Pool pool(List<VolumeInformationMessage> volumes, long missing) {
        return new Pool(
                volumes,
                volumes.stream()
                        .map(volume -> new VolumeId(volume.getId()))
                        .collect(Collectors.toCollection(HashSet::new)),
                missing
                        - volumes.stream()
                                .mapToLong(VolumeInformationMessage::getDeletedByteCount)
                                .sum());
    }
}
