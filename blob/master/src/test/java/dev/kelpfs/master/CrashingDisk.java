package dev.kelpfs.master;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** A disk that simulates a process crash just before the n-th modification; all later modifications fail too. */
class CrashingDisk extends ForwardingDisk {
    private final AtomicInteger callsLeft;

    CrashingDisk(Disk real, int lastCall) {
        super(real);
        this.callsLeft = new AtomicInteger(lastCall);
    }

    boolean hasCrashed() {
        return callsLeft.get() <= 0;
    }

    private void countModification() throws IOException {
        if (callsLeft.decrementAndGet() <= 0) throw new IOException("simulated process crash");
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        if (how != Open.READ) countModification();
        return new CrashingFile(super.open(path, how));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        countModification();
        super.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        countModification();
        super.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        countModification();
        super.delete(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        countModification();
        super.syncDirectory(directory);
    }

    private final class CrashingFile extends ForwardingFile {
        private CrashingFile(DiskFile file) {
            super(file);
        }

        @Override
        public void write(ByteBuffer[] sources, long offset) throws IOException {
            countModification();
            super.write(sources, offset);
        }

        @Override
        public void truncate(long size) throws IOException {
            countModification();
            super.truncate(size);
        }

        @Override
        public void sync() throws IOException {
            countModification();
            super.sync();
        }
    }
}
