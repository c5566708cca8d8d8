package dev.kelpfs.benchmarks.storage;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.forwarding.ForwardingFile;
import java.io.IOException;

/** A file whose syncs go through a {@link SyncTimer}. */
final class SlowSyncFile extends ForwardingFile {
    private final SyncTimer timer;

    SlowSyncFile(DiskFile delegate, SyncTimer timer) {
        super(delegate);
        this.timer = timer;
    }

    @Override
    public void sync() throws IOException {
        timer.sync(super::sync);
    }
}
