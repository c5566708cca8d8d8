package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Writes small files atomically: write to a temporary name, sync, then rename. */
final class StagedFile {
    private StagedFile() {}

    /** Replaces the file durably. */
    static void write(Disk disk, Path path, ByteBuffer content) throws IOException {
        Path staged = EcFiles.staged(path);
        disk.delete(staged);
        try (DiskFile file = disk.open(staged, Open.CREATE_NEW)) {
            file.write(content, 0);
            file.sync();
        }
        disk.rename(staged, path);
        syncDirectoryOf(disk, path);
    }

    static void syncDirectoryOf(Disk disk, Path path) throws IOException {
        Path directory = path.toAbsolutePath().getParent();
        if (directory != null) disk.syncDirectory(directory);
    }
}
