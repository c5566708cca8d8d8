package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the index rows that a power loss has kept without their records, in a version 3 volume. The index is truncated
 * at the first such row, and {@link TailRepair} then indexes the complete records after it again.
 *
 * <p>Only rows after the last sync are considered, and only if the row or the record is incomplete in the way that a
 * power loss leaves it: cut off, or with zeros in place of what was written. Other corruption is still reported.
 */
public final class UnsyncedRows {
    private static final Logger LOG = LoggerFactory.getLogger(UnsyncedRows.class);
    private static final RecordVersion VERSION = RecordVersion.V3;
    private static final int SECTOR_BYTES = 512;

    /**
     * The search ends after this many consecutive rows that are not lost, because a volume may never have been synced.
     */
    private static final int MAX_KEPT_ROWS = 128;

    /** Beyond this many bytes before the last lost record, only the start and the end of each record are read. */
    private static final int MAX_VERIFIED_BYTES = 16 << 20;

    private final VolumeFiles files;
    private final DiskFile dat;
    private final DiskFile idx;

    /** Creates the repair for open files. The index must be writable. */
    public UnsyncedRows(VolumeFiles files, DiskFile dat, DiskFile idx) {
        this.files = files;
        this.dat = dat;
        this.idx = idx;
    }

    /**
     * Truncates the index durably, if necessary.
     *
     * @param durableRows the number of rows whose records are known to have been synced
     */
    public void discardLost(long durableRows) throws IOException {
        long rows = idx.size() / IndexRow.BYTES;
        long firstLost = rows;
        long keptBytes = 0;
        ByteBuffer row = ByteBuffer.allocate(IndexRow.BYTES);
        for (long number = rows - 1; number >= durableRows && firstLost - number <= MAX_KEPT_ROWS; number--) {
            RecordReader.readFully(idx, files.idx(), row.clear(), number * IndexRow.BYTES, number * IndexRow.BYTES);
            if (isLost(row, keptBytes < MAX_VERIFIED_BYTES)) {
                firstLost = number;
                keptBytes = 0;
            } else {
                keptBytes += VERSION.recordBytes(IndexEntry.bodyBytes(IndexRow.entry(row, 0)));
            }
        }
        if (firstLost == rows) return;
        idx.truncate(firstLost * IndexRow.BYTES);
        idx.sync();
        LOG.warn(
                "{}: the last {} writes were not synced before a power loss; discarding those that are incomplete",
                files.dat(),
                rows - firstLost);
    }

    private boolean isLost(ByteBuffer row, boolean verifiesData) throws IOException {
        long keyBits = IndexRow.keyBits(row, 0);
        long offset = IndexEntry.offset(IndexRow.entry(row, 0));
        int rowBytes = IndexEntry.bodyBytes(IndexRow.entry(row, 0));
        int bodyBytes = Math.max(0, rowBytes);
        boolean endsInZero = row.get(IndexRow.BYTES - 1) == 0;
        if (offset == 0 || rowBytes < IndexEntry.DELETED_BODY_BYTES) return endsInZero;
        long paddingAt = offset + VERSION.recordBytes(bodyBytes) - VERSION.paddingBytes(bodyBytes);
        if (paddingAt > dat.size()) return true;
        try {
            NeedleMetadata record = verifiesData || bodyBytes == 0
                    ? RecordReader.verify(dat, files.dat(), VERSION, offset, keyBits, bodyBytes)
                    : RecordReader.metadata(dat, files.dat(), VERSION, offset, keyBits, bodyBytes);
            // The row of a deletion that has lost its length looks like that of an empty file.
            return record.appendEpochNanos() == 0 || (rowBytes == 0 && record.checksum() != 0);
        } catch (CorruptRecordException e) {
            return endsInZero || hasZeros(offset, paddingAt + Math.min(Integer.BYTES, VERSION.paddingBytes(bodyBytes)));
        }
    }

    /** Returns whether a range ends in a zero, or has only zeros in one of its sectors. */
    private boolean hasZeros(long from, long to) throws IOException {
        if (to > dat.size()) return true;
        ByteBuffer zeros = ByteBuffer.allocate(SECTOR_BYTES);
        ByteBuffer sector = ByteBuffer.allocate(SECTOR_BYTES);
        for (long at = from; at < to; at += sector.limit()) {
            sector.clear().limit((int) Math.min(to - at, SECTOR_BYTES - at % SECTOR_BYTES));
            RecordReader.readFully(dat, files.dat(), sector, at, from);
            if (sector.flip().equals(zeros.limit(sector.limit()))) return true;
        }
        return sector.get(sector.limit() - 1) == 0;
    }
}
