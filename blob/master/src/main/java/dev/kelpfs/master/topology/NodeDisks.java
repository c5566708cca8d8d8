package dev.kelpfs.master.topology;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.wire.master.DiskTag;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.OfDiskType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A server's last reported disks, by type. Guarded by the topology lock. */
final class NodeDisks {
    private final SortedMap<DiskType, Long> maxVolumes = new TreeMap<>();
    private final SortedMap<DiskType, Long> totalBytes = new TreeMap<>();
    private final SortedMap<DiskType, Long> freeBytes = new TreeMap<>();
    private List<DiskTag> tags = List.of();

    /** Updates the values present in a heartbeat and keeps the rest. A maximum of 0 means unspecified. */
    void update(Heartbeat heartbeat) {
        for (OfDiskType maximum : heartbeat.getMaxVolumeCountsList()) {
            if (maximum.getNumber() != 0) maxVolumes.put(new DiskType(maximum.getDiskType()), maximum.getNumber());
        }
        for (OfDiskType total : heartbeat.getDiskTotalBytesList())
            totalBytes.put(new DiskType(total.getDiskType()), total.getNumber());
        for (OfDiskType free : heartbeat.getDiskFreeBytesList())
            freeBytes.put(new DiskType(free.getDiskType()), free.getNumber());
        if (heartbeat.getDiskTagsCount() > 0) tags = List.copyOf(heartbeat.getDiskTagsList());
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
