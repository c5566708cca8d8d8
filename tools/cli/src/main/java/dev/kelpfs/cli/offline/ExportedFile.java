package dev.kelpfs.cli.offline;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.repair.ScannedRecord;

/** One file in a volume, to be listed or archived. */
record ExportedFile(VolumeId volume, ScannedRecord record, NeedleMetadata metadata) {
    FileId id() {
        return new FileId(volume, record.key(), metadata.cookie());
    }
}
