package dev.kelpfs.storage.volume;

import java.io.IOException;

/** An operation on a volume's files. */
@FunctionalInterface
public interface DiskWork<T> {
    T run() throws IOException;
}
