package dev.kelpfs.volume.admin;

import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;

/** Marks volumes read-only, both locally and on the master. */
public record ReadOnlyMarker(MasterReadOnlyNotifier notifier, HeartbeatUpdates heartbeat) {
    /**
     * Marks a volume read-only.
     *
     * @param canDelete whether deletions remain allowed
     * @param persist whether the mark survives a restart
     * @throws IOException if the mark could not be persisted; the volume stays read-only until the next restart
     */
    void set(Volume volume, boolean canDelete, boolean persist) throws IOException {
        // Notify the master before the change so that it stops assigning files to the volume, and again afterwards
        // because an in-flight heartbeat may have cleared the mark on the master.
        notifier.notifyMaster(volume.id(), true);
        try {
            volume.markReadOnly(canDelete, persist);
        } finally {
            heartbeat.volumesChanged();
        }
        notifier.notifyMaster(volume.id(), true);
    }
}
