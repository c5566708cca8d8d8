package dev.kelpfs.filer.recovery;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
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
    static final float MIN_GARBAGE = 0.02f;

    private static final Comparator<VolumeInformationMessage> BY_GARBAGE =
            Comparator.comparingDouble(volume -> volume.getDeletedByteCount() / (double) volume.getSize());

    /** The margin that volume servers add to their vacuum reserve, and as much again to act before they stop. */
    private static final int VACUUM_MARGIN_PERCENT = 4;

    /**
     * Volumes that share their free space.
     *
     * @param volumes those that there is space to vacuum
     * @param ids all of them
     * @param bytes what is missing even after their garbage has been vacuumed; may be negative
     * @param hasShards whether the ids include erasure-coded volumes
     */
    record Pool(List<VolumeInformationMessage> volumes, Set<VolumeId> ids, long bytes, boolean hasShards) {
        /** See {@link SpaceShortage#nextVacuum}. */
        Optional<VolumeInformationMessage> nextVacuum(Predicate<VolumeInformationMessage> isAllowed) {
            return volumes.stream()
                    .filter(SpaceShortage::isWorthVacuum)
                    .filter(isAllowed)
                    .max(BY_GARBAGE);
        }
    }

    /**
     * Returns the shortage of the whole cluster.
     *
     * @param growth the bytes by which each volume is expected to grow before an eviction takes effect
     */
    static SpaceShortage of(VolumeListResponse list, int reservePercent, Map<Integer, Long> growth) {
        List<DiskInfo> disks = disks(AssignRequest.getDefaultInstance(), list);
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
            lowDisk(disk, reservePercent, growth, false).ifPresent(pools::add);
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

    /** Returns the shortage on the full disks among those that an assignment may use. It lacks one slot. */
    static SpaceShortage blocking(AssignRequest request, VolumeListResponse list, int reservePercent) {
        List<Pool> pools = new ArrayList<>();
        Map<String, Long> slotsByCollection = new TreeMap<>();
        for (DiskInfo disk : usableDisks(request, list)) {
            Optional<Pool> low = lowDisk(disk, reservePercent, Map.of(), true);
            low.ifPresent(pools::add);
            if (low.isPresent() || disk.getFreeVolumeCount() <= 0)
                disk.getVolumeInfosList()
                        .forEach(volume -> slotsByCollection.merge(volume.getCollection(), 1L, Long::sum));
        }
        return new SpaceShortage(pools, 1, slotsByCollection);
    }

    /** Returns the volumes of an assignment's collection that have less than the reserve left. There may be none. */
    static Pool fullVolumes(AssignRequest request, VolumeListResponse list, int reservePercent) {
        long target = (list.getVolumeSizeLimitMb() << 20) * (100 - reservePercent) / 100;
        Map<Integer, VolumeInformationMessage> full = new TreeMap<>();
        usableDisks(request, list).stream()
                .flatMap(disk -> disk.getVolumeInfosList().stream())
                .filter(volume -> volume.getCollection().equals(request.getCollection()) && volume.getSize() > target)
                .forEach(volume -> full.put(volume.getId(), volume));
        return pool(
                List.copyOf(full.values()),
                full.values().stream()
                        .mapToLong(volume -> volume.getSize() - target)
                        .sum());
    }

    /** Returns the volumes of other collections that occupy the slots that an assignment lacks. */
    static List<VolumeInformationMessage> slotHolders(AssignRequest request, VolumeListResponse list) {
        return usableDisks(request, list).stream()
                .filter(disk -> disk.getFreeVolumeCount() <= 0)
                .flatMap(disk -> disk.getVolumeInfosList().stream())
                .filter(volume -> !volume.getCollection().equals(request.getCollection()))
                .toList();
    }

    /** Returns whether nothing has ever been written to a volume. It may just have been created for a write. */
    static boolean isUnused(VolumeInformationMessage volume) {
        return volume.getFileCount() == 0 && volume.getCompactRevision() == 0;
    }

    /** Returns a pool without the volumes whose vacuum does not fit on a disk of this shortage. */
    Pool vacuumable(Pool pool) {
        Set<Integer> blocked = new HashSet<>();
        for (Pool disk : pools) {
            Set<Integer> ids = disk.ids.stream().map(VolumeId::bits).collect(Collectors.toCollection(HashSet::new));
            disk.volumes.forEach(volume -> ids.remove(volume.getId()));
            blocked.addAll(ids);
        }
        return new Pool(
                pool.volumes.stream()
                        .filter(volume -> !blocked.contains(volume.getId()))
                        .toList(),
                pool.ids,
                pool.bytes,
                pool.hasShards);
    }

    /** Returns the size of each volume by its id. */
    static Map<Integer, Long> sizes(VolumeListResponse list) {
        return disks(AssignRequest.getDefaultInstance(), list).stream()
                .flatMap(disk -> disk.getVolumeInfosList().stream())
                .collect(Collectors.toMap(
                        VolumeInformationMessage::getId, VolumeInformationMessage::getSize, Math::max));
    }

    /** Returns the allowed volume with the highest share of garbage, whose vacuum takes the least for what it frees. */
    Optional<VolumeInformationMessage> nextVacuum(Predicate<VolumeInformationMessage> isAllowed) {
        return pools.stream()
                .flatMap(pool -> pool.nextVacuum(isAllowed).stream())
                .max(BY_GARBAGE);
    }

    private static boolean isWorthVacuum(VolumeInformationMessage volume) {
        return volume.getDeletedByteCount() > volume.getSize() * (double) MIN_GARBAGE;
    }

    private static List<DiskInfo> usableDisks(AssignRequest request, VolumeListResponse list) {
        DiskType type = new DiskType(request.getDiskType());
        return disks(request, list).stream()
                .filter(disk -> new DiskType(disk.getType()).equals(type))
                .toList();
    }

    /** Returns the disks of all types in the location that a request names, if any. */
    private static List<DiskInfo> disks(AssignRequest request, VolumeListResponse list) {
        return list.getTopologyInfo().getDataCenterInfosList().stream()
                .filter(center -> allows(request.getDataCenter(), center.getId()))
                .flatMap(center -> center.getRackInfosList().stream())
                .filter(rack -> allows(request.getRack(), rack.getId()))
                .flatMap(rack -> rack.getDataNodeInfosList().stream())
                .filter(node -> allows(request.getDataNode(), node.getId()))
                .flatMap(node -> node.getDiskInfosMap().values().stream())
                .toList();
    }

    private static boolean allows(String requested, String id) {
        return requested.isEmpty() || requested.equals(id);
    }

    private static Optional<Pool> lowDisk(
            DiskInfo disk, int reservePercent, Map<Integer, Long> growth, boolean isBlocking) {
        long total = disk.getDiskTotalBytes();
        // A vacuum writes a copy of a volume's live data before it frees anything.
        long largest = disk.getVolumeInfosList().stream()
                .mapToLong(volume -> volume.getSize() - volume.getDeletedByteCount())
                .max()
                .orElse(0);
        long expected = disk.getVolumeInfosList().stream()
                .mapToLong(volume -> growth.getOrDefault(volume.getId(), 0L))
                .sum();
        long reserve = Math.max(
                total * reservePercent / 100,
                Math.min(total / 2, largest + expected + total * VACUUM_MARGIN_PERCENT / 100));
        long missing = reserve - disk.getDiskFreeBytes();
        // The volume server has stopped above the reserve, because of its own minimum or a large write.
        if (isBlocking
                && disk.getVolumeInfosCount() > 0
                && disk.getVolumeInfosList().stream().allMatch(VolumeInformationMessage::getReadOnly))
            missing = Math.max(missing, reserve);
        if (missing <= 0) return Optional.empty();
        Pool all = pool(disk.getVolumeInfosList(), missing);
        List<VolumeInformationMessage> fitting = all.volumes.stream()
                .filter(volume -> volume.getSize() - volume.getDeletedByteCount() < disk.getDiskFreeBytes())
                .toList();
        // Garbage is of no use until one vacuum fits, which then makes space for the next.
        long bytes = fitting.stream().anyMatch(SpaceShortage::isWorthVacuum) ? all.bytes : missing;
        // Shards on a full disk cannot be rewritten, so evicting their data would not help a waiting write.
        boolean hasShards = !isBlocking && disk.getEcShardInfosCount() > 0;
        if (hasShards) disk.getEcShardInfosList().forEach(shards -> all.ids.add(new VolumeId(shards.getId())));
        return Optional.of(new Pool(fitting, all.ids, bytes, hasShards));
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
                                .sum(),
                false);
    }
}
