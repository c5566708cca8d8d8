package dev.kelpfs.cli.offline;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.repair.ScannedRecord;
import java.io.IOException;

/** A destination for exported files. */
interface ExportSink {
    /** One file in a volume, to be listed or archived. */
    record ExportedFile(VolumeId volume, ScannedRecord record, NeedleMetadata metadata) {
        FileId id() {
            return new FileId(volume, record.key(), metadata.cookie());
        }
    }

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
