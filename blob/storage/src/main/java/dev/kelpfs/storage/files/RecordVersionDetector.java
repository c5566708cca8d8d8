package dev.kelpfs.storage.files;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Determines the record version when the superblock and the volume info file disagree because one of them is corrupt.
 * Parses the first few records with each version and picks the version that yields more valid records. The wrong
 * version would make every record unreadable.
 */
public final class RecordVersionDetector {
    private static final int SAMPLE_RECORDS = 16;

    private final DiskFile dat;
    private final Path path;

    public RecordVersionDetector(DiskFile dat, Path path) {
        this.dat = dat;
        this.path = path;
    }

    /** Returns the version that yields more valid records, or {@code first} on a tie. */
    public RecordVersion choose(RecordVersion first, RecordVersion second, Superblock superblock) throws IOException {
        return countValidRecords(second, superblock) > countValidRecords(first, superblock) ? second : first;
    }

    private int countValidRecords(RecordVersion version, Superblock superblock) throws IOException {
        long size = dat.size();
        long at = superblock.firstRecordAt(version);
        int valid = 0;
        while (valid < SAMPLE_RECORDS && at < size) {
            long end = endOfValidRecord(version, at);
            if (end < 0) return valid;
            valid++;
            at = end;
        }
        // Add a point for ending exactly at EOF, which distinguishes version 2 from version 3 when there is only one
        // record.
        return at == size ? valid + 1 : valid;
    }

    private long endOfValidRecord(RecordVersion version, long at) throws IOException {
        try {
            ByteBuffer head = ByteBuffer.allocate(NeedleHeader.BYTES);
            RecordReader.readFully(dat, path, head, at, at);
            NeedleHeader header = NeedleHeader.decode(head, 0);
            if (header.key().bits() == 0 || header.bodyBytes() < 0) return -1;
            RecordReader.verify(dat, path, version, at, header.key().bits(), header.bodyBytes());
            return at + version.recordBytes(header.bodyBytes());
        } catch (CorruptRecordException e) {
            return -1;
        }
    }
}
