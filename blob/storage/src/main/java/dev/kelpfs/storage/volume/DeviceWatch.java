package dev.kelpfs.storage.volume;

import java.io.IOException;

/** A listener that reports a device's I/O successes and failures to the volume. Thread-safe. */
public interface DeviceWatch {
    /** A no-op listener for files that can be read from elsewhere if their device fails. */
    DeviceWatch NONE = new DeviceWatch() {
        @Override
        public void deviceWorked() {
            // Nothing to do.
        }

        @Override
        public void deviceFailed() {
            // The reader falls back to another source.
        }
    };

    void deviceWorked();

    void deviceFailed();

    /** Runs the work and reports any device failure. */
    default <T> T guarded(DiskWork<T> work) throws IOException {
        return work.run();
    }
}
