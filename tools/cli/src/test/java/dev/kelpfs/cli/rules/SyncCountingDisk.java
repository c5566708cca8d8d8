package dev.kelpfs.cli.rules;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingDisk;
import dev.kelpfs.disk.ForwardingFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/** A disk that counts syncs of volume data files. */
final class SyncCountingDisk extends ForwardingDisk {
    private final AtomicLong syncs = new AtomicLong();

    SyncCountingDisk(Disk disk) {
        super(disk);
    }

    long count() {
        return syncs.get();
    }

    @Override
    public DiskFile open(Path path, Open mode) throws IOException {
        DiskFile file = super.open(path, mode);
        if (!path.toString().endsWith(".dat")) return file;
        return new ForwardingFile(file) {
            @Override
            public void sync() throws IOException {
                super.sync();
                syncs.incrementAndGet();
            }
        };
    }
}
