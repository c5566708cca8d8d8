package dev.kelpfs.master.topology;

import dev.kelpfs.core.VolumeMap;
import java.util.List;

/** The volumes that share a collection, replication, TTL and disk type. Guarded by the topology lock. */
final class Layout {
    /** A volume's writability, with the reason if it is not writable. Source: docs/protocol/master.md, Writable volumes. */
    sealed interface Writability {
        record Writable() implements Writability {}

        /** The volume has reached the size limit, or will once the assigned files are written. */
        record Full(String reason) implements Writability {}

        record Blocked(String reason) implements Writability {}

        Writability WRITABLE = new Writable();
    }

    final LayoutKey key;
    final VolumeMap<TopologyVolume> volumes = new VolumeMap<>();
    /** The volumes that assignments pick from. */
    final WritableVolumes published = new WritableVolumes();

    Layout(LayoutKey key) {
        this.key = key;
    }

    List<TopologyVolume> writable() {
        return volumes.values().stream()
                .filter(volume -> volume.writability instanceof Writability.Writable)
                .toList();
    }

    /** Makes a volume available for assignment at its current locations. */
    void publish(TopologyVolume volume, WritableVolume.Shared shared) {
        WritableVolume before = volume.writableVolume;
        volume.writableVolume =
                new WritableVolume(volume.id, volume.locations(), volume.load, volume.liveness(), shared);
        volume.isStale = false;
        published.add(volume.writableVolume);
        // Withdraw the old entry last, so that concurrent assignments never find the volume absent.
        if (before != null) published.withdraw(before);
    }

    /** Stops assigning files to a volume. */
    void withdraw(TopologyVolume volume) {
        if (volume.writableVolume != null) published.withdraw(volume.writableVolume);
        volume.writableVolume = null;
    }
}
