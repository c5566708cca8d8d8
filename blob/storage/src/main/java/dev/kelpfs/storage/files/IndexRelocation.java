package dev.kelpfs.storage.files;

import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Moves a closed volume's index file to another directory, possibly on another disk. */
public final class IndexRelocation {
    private static final int BUFFER_BYTES = 1 << 20;

    private IndexRelocation() {}

    /**
     * Copies the index file, then deletes the original. If a crash leaves both files, the original is used.
     *
     * @param from the volume's files with the current index location
     * @param to the same volume with the new index location
     */
    public static void run(Disk disk, VolumeFiles from, VolumeFiles to) throws IOException {
        disk.delete(to.stagedIdx());
        disk.copy(from.idx(), to.stagedIdx(), ByteBuffer.allocateDirect(BUFFER_BYTES));
        disk.rename(to.stagedIdx(), to.idx());
        disk.syncDirectory(to.indexDirectory());
        disk.delete(from.idx());
        disk.syncDirectory(from.indexDirectory());
    }
}
