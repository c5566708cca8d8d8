package dev.kelpfs.master.topology;

import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.wire.master.DiskTag;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.OfDiskType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A server's last reported disks, by type. Guarded by the topology lock. */
final class NodeDisks {
    private final SortedMap<DiskType, Long> maxVolumes = new TreeMap<>();
    private final SortedMap<DiskType, Long> totalBytes = new TreeMap<>();
    private final SortedMap<DiskType, Long> freeBytes = new TreeMap<>();
    private List<DiskTag> tags = List.of();

    /** The current faults by disk id. */
    private Map<Integer, DiskFault> faults = Map.of();

    /**
     * Updates the values present in a heartbeat and keeps the rest. A maximum of 0 means unspecified.
     *
     * @return whether the disks' faults have changed
     */
    boolean update(Heartbeat heartbeat) {
        for (OfDiskType maximum : heartbeat.getMaxVolumeCountsList()) {
            if (maximum.getNumber() != 0) maxVolumes.put(new DiskType(maximum.getDiskType()), maximum.getNumber());
        }
        for (OfDiskType total : heartbeat.getDiskTotalBytesList())
            totalBytes.put(new DiskType(total.getDiskType()), total.getNumber());
        for (OfDiskType free : heartbeat.getDiskFreeBytesList())
            freeBytes.put(new DiskType(free.getDiskType()), free.getNumber());
        return heartbeat.getDiskTagsCount() > 0 && updateTags(heartbeat.getDiskTagsList());
    }

    private boolean updateTags(List<DiskTag> reported) {
        Map<Integer, DiskFault> before = faults;
        faults = new TreeMap<>();
        tags = new ArrayList<>();
        for (DiskTag disk : reported) {
            DiskTag.Builder ordinary = disk.toBuilder().clearTags();
            for (String tag : disk.getTagsList()) {
                DiskFault.ofTag(tag)
                        .ifPresentOrElse(fault -> faults.put(disk.getDiskId(), fault), () -> ordinary.addTags(tag));
            }
            tags.add(ordinary.build());
        }
        return !faults.equals(before);
    }

    Collection<DiskFault> faults() {
        return faults.values();
    }

    boolean isStalled(int diskId) {
        DiskFault fault = faults.get(diskId);
        return fault != null && fault.kind() == DiskFault.Kind.STALLED;
    }

    /** Returns whether the server has disks of this type, and all of them have stalled. */
    boolean areAllStalled(DiskType type) {
        if (faults.isEmpty()) return false;
        List<DiskTag> ofType = tags(type);
        return !ofType.isEmpty() && ofType.stream().allMatch(disk -> isStalled(disk.getDiskId()));
    }

    /** Returns the disk types for which the server reported a maximum volume count. */
    Set<DiskType> types() {
        return Collections.unmodifiableSet(maxVolumes.keySet());
    }

    long maxVolumes(DiskType type) {
        return maxVolumes.getOrDefault(type, 0L);
    }

    long totalBytes(DiskType type) {
        return totalBytes.getOrDefault(type, 0L);
    }

    long freeBytes(DiskType type) {
        return freeBytes.getOrDefault(type, 0L);
    }

    List<DiskTag> tags(DiskType type) {
        List<DiskTag> ofType = new ArrayList<>();
        for (DiskTag tag : tags) {
            if (new DiskType(tag.getType()).equals(type)) ofType.add(tag);
        }
        return ofType;
    }
}
