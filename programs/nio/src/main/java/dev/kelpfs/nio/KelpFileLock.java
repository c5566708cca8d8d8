package dev.kelpfs.nio;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.wire.filer.PosixLockRange;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileLock;

/** A lock of a part of a file. It ends with its channel. Safe for all threads. */
final class KelpFileLock extends FileLock {
    private final KelpFileChannel file;
    private final PosixLockRange range;
    /** Guarded by this. */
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
        end();
    }

    /** Gives it up, if that was not done before. */
    synchronized void end() throws IOException {
        if (isReleased) return;
        isReleased = true;
        file.released(this, range);
    }
}
