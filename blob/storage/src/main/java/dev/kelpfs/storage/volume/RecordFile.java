package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.needle.RecordVersion;
import java.nio.file.Path;

/** The file that contains a found needle, kept open until its reader releases it. */
public interface RecordFile {
    DiskFile data();

    /** Returns the path, for use in messages. */
    Path path();

    RecordVersion version();

    /** Returns the volume's compaction revision. */
    int revision();

    /**
     * Returns a token that is the same object for as long as each offset keeps its record. It references nothing, so
     * caches may hold it after the file is closed.
     */
    Object identity();

    /** Called when the reader has finished. */
    void release();
}
