package dev.kelpfs.disk;

import java.io.Closeable;
import java.io.IOException;

/** A held file lock. Closing it releases the lock but does not delete the lock file. */
public interface DiskLock extends Closeable {
    @Override
    void close() throws IOException;
}
