package dev.kelpfs.nio;

import dev.kelpfs.fs.FileLocks;
import dev.kelpfs.wire.filer.PosixLockRange;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileLock;

/** A byte-range lock, released when its channel closes. Thread-safe. */
final class KelpFileLock extends FileLock {
    private static final int READ = 1;
    private static final int WRITE = 2;

    final PosixLockRange range;
    private final KelpFileChannel file;

    KelpFileLock(KelpFileChannel file, long at, long size, boolean isShared, long owner) {
        super(file, at, size, isShared);
        this.file = file;
        this.range = PosixLockRange.newBuilder()
                .setOwner(owner)
                .setStart(at)
                .setEnd(size == Long.MAX_VALUE ? FileLocks.END_OF_FILE : at + size - 1)
                .setType(isShared ? READ : WRITE)
                .setPid((int) ProcessHandle.current().pid())
                .build();
    }

    @Override
    public boolean isValid() {
        return file.isOpen() && file.holds(this);
    }

    @Override
    public void release() throws IOException {
        if (!file.isOpen()) throw new ClosedChannelException();
        file.release(this);
    }
}
