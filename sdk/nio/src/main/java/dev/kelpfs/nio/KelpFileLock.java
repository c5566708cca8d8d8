package dev.kelpfs.nio;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.wire.filer.PosixLockRange;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileLock;

/** A byte-range lock, released when its channel closes. Thread-safe. */
final class KelpFileLock extends FileLock {
    private final KelpFileChannel file;
    private final PosixLockRange range;

    @GuardedBy("this")
    private boolean isReleased;

    KelpFileLock(KelpFileChannel file, long at, long size, boolean isShared, PosixLockRange range) {
        super(file, at, size, isShared);
        this.file = file;
        this.range = range;
    }

    @Override
    public synchronized boolean isValid() {
        return !isReleased && file.isOpen();
    }

    @Override
    public synchronized void release() throws IOException {
        if (!file.isOpen()) throw new ClosedChannelException();
        releaseIfHeld();
    }

    /** Releases the lock if it is still held. */
    synchronized void releaseIfHeld() throws IOException {
        if (isReleased) return;
        isReleased = true;
        file.released(this, range);
    }
}
