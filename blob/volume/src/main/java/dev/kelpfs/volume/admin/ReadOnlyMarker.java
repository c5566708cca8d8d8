package dev.kelpfs.volume.admin;

import dev.kelpfs.core.VolumeId;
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
        changeToReadOnly(volume.id(), () -> volume.markReadOnly(canDelete, persist));
    }

    /** A change that makes a volume read-only. */
    interface Change<E extends Exception> {
        void run() throws E;
    }

    <E extends Exception> void changeToReadOnly(VolumeId volume, Change<E> change) throws E {
        // Notify the master before the change so that it stops assigning files to the volume, and again afterwards
        // because an in-flight heartbeat may have cleared the mark on the master.
        notifier.notifyMaster(volume, true);
        try {
            change.run();
        } finally {
            heartbeat.volumesChanged();
        }
        notifier.notifyMaster(volume, true);
    }
}
