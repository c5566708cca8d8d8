package dev.kelpfs.disk.faulty;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskSpace;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Wraps any disk, and on request makes its syncs hang or fail, or reports that it has no free space. Thread-safe. */
public final class DegradingDisk extends ForwardingDisk {
    @GuardedBy("this")
    private Optional<DiskFault.Kind> fault = Optional.empty();

    public DegradingDisk(Disk delegate) {
        super(delegate);
    }

    /** Starts a fault. */
    public synchronized void degrade(DiskFault.Kind kind) {
        fault = Optional.of(kind);
    }

    /** Ends the fault, and lets the hanging syncs finish. */
    public synchronized void repair() {
        fault = Optional.empty();
        notifyAll();
    }

    private synchronized boolean has(DiskFault.Kind kind) {
        return fault.equals(Optional.of(kind));
    }

    private synchronized void beforeSync(Path path) throws IOException {
        try {
            while (has(DiskFault.Kind.STALLED)) wait();
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while syncing " + path);
        }
        if (has(DiskFault.Kind.FAILED)) throw new DeviceErrorException(path, "sync");
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        return new ForwardingFile(super.open(path, how)) {
            @Override
            public void sync() throws IOException {
                beforeSync(path);
                super.sync();
            }
        };
    }

    @Override
    public DiskSpace space(Path path) throws IOException {
        DiskSpace space = super.space(path);
        return has(DiskFault.Kind.FULL) ? new DiskSpace(space.totalBytes(), 0) : space;
    }
}
