package dev.kelpfs.shell.topology;

import dev.kelpfs.wire.master.DiskInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Volume slot usage on disks of one type.
 *
 * @param type the disk type, never empty; the wire format's empty string maps to {@code hdd}
 * @param active number of writable volumes
 * @param remote number of volumes whose data is in a remote tier
 */
public record DiskUsage(String type, long volumes, long maxVolumes, long active, long free, long remote) {
    private static final String UNNAMED = "hdd";

    /** Returns the display name of a wire disk type; never empty. */
    public static String typeName(String wireName) {
        return wireName.isEmpty() ? UNNAMED : wireName;
    }

    static DiskUsage of(String type, DiskInfo disk) {
        return new DiskUsage(
                typeName(type),
                disk.getVolumeCount(),
                disk.getMaxVolumeCount(),
                disk.getActiveVolumeCount(),
                disk.getFreeVolumeCount(),
                disk.getRemoteVolumeCount());
    }

    /** Returns the usage per disk type, sorted by type. */
    static List<DiskUsage> of(Map<String, DiskInfo> disks) {
        return disks.entrySet().stream()
                .map(disk -> of(disk.getKey(), disk.getValue()))
                .sorted(Comparator.comparing(DiskUsage::type))
                .toList();
    }

    @Override
    public String toString() {
        return type + "(volume:" + volumes + "/" + maxVolumes + " active:" + active + " free:" + free + " remote:"
                + remote + ")";
    }
}
