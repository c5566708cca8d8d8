package dev.kelpfs.volume.admin;

/** Triggers heartbeat messages to the master. */
public interface HeartbeatUpdates {
    /** Immediately reports to the master that volumes were added, removed or marked read-only. */
    void volumesChanged();

    /** Permanently deregisters from the master. The server keeps serving, but its health checks fail from then on. */
    void leave();
}
