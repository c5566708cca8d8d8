package dev.kelpfs.cli.offline;

import java.io.IOException;

/** A destination for exported files. */
interface ExportSink {
    /**
     * Exports one file.
     *
     * @throws dev.kelpfs.storage.needle.CorruptRecordException if the file is unreadable, in which case none of it is
     *     written
     */
    void accept(ExportedFile file) throws IOException;

    /** Called after the last file. */
    default void end() throws IOException {}
}
