package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the tail of a data file after a crash. Complete records after the last indexed record are added to the
 * index, and any remaining bytes are truncated and saved to a separate file. Indexed records are never modified.
 */
public final class TailRepair implements RecordWalk.Visitor {
    private static final Logger LOG = LoggerFactory.getLogger(TailRepair.class);
    private static final int COPY_BYTES = 1 << 20;
    private static final int CHUNK_ROWS = 4096;
    private static final int MAX_KEPT_PER_OFFSET = 10;

    private final Disk disk;
    private final VolumeFiles files;
    private final DiskFile dat;
    private final DiskFile idx;
    private final RecordVersion version;
    /**
     * Write buffer for index rows. Only a few rows are missing after a crash, but a restored backup can lack many
     * millions.
     */
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_ROWS * IndexRow.BYTES);

    private final IndexReplay rows;
    private long added;
    private long validEnd;
    private int validBodyBytes;
    private @Nullable Path savedTo;

    /**
     * Creates the repair.
     *
     * @param rows receives the added rows in order as they are written to the index file
     */
    public TailRepair(
            Disk disk, VolumeFiles files, DiskFile dat, DiskFile idx, RecordVersion version, IndexReplay rows) {
        this.disk = disk;
        this.files = files;
        this.dat = dat;
        this.idx = idx;
        this.version = version;
        this.rows = rows;
    }

    /**
     * Repairs the range from {@code from}, the end of the last indexed record, to the end of the data file.
     *
     * @param size the size of the data file
     * @return the offset for the next record
     */
    public long run(long from, long size, long lastEpochNanos) throws IOException {
        if (size < from) {
            pad(size, from, IndexEntry.bodyBytes(rows.lastEntry()));
            return from;
        }
        if (size == from) return from;
        validEnd = from;
        new RecordWalk(dat, files.dat(), version, size, _ -> false).walk(from, lastEpochNanos, false, this);
        if (size < validEnd) pad(size, validEnd, validBodyBytes);
        if (size > validEnd) truncate(validEnd, size);
        if (added > 0) {
            writeRows();
            idx.sync();
            LOG.warn("{}: indexed {} complete records that were missing from the index", files.dat(), added);
        }
        if (savedTo != null)
            LOG.warn(
                    "{}: truncated an incomplete record of {} bytes from the end of the data file and saved it to {}",
                    files.dat(),
                    size - validEnd,
                    savedTo);
        return validEnd;
    }

    @Override
    public void record(RecordWalk.Found found) throws IOException {
        // Skip ambiguous records: they were never acknowledged, and treating one as a deletion could remove earlier
        // content.
        if (found.kind() == RecordWalk.Kind.DELETION_OR_EMPTY) return;
        if (!chunk.hasRemaining()) writeRows();
        IndexRow.encode(
                chunk,
                found.keyBits(),
                IndexEntry.of(
                        found.offset(),
                        switch (found.kind()) {
                            case DATA, LIVE_EMPTY -> found.bodyBytes();
                            case DELETION, DELETION_OR_EMPTY -> IndexEntry.DELETED_BODY_BYTES;
                        }));
        added++;
        validEnd = found.end(version);
        validBodyBytes = found.bodyBytes();
    }

    @Override
    public void corrupt(RecordWalk.Found found) {
        // The record was never acknowledged. It remains as a gap if valid records follow, and is truncated otherwise.
    }

    @Override
    public void gap(long from, long to) {
        // Handled the same way as a corrupt record.
    }

    // The last record may have lost some of its padding. Clear all of it, because part of a metadata checksum would
    // fail.
    private void pad(long size, long end, int bodyBytes) throws IOException {
        if (end - size > RecordVersion.UNIT_BYTES)
            throw new IllegalStateException("more than just padding is missing at offset " + size);
        long from = bodyBytes > 0 ? end - version.paddingBytes(bodyBytes) : size;
        dat.write(ByteBuffer.allocate((int) (end - from)), from);
    }

    private void truncate(long from, long to) throws IOException {
        Path kept = unusedName(from);
        try (DiskFile copy = disk.open(kept, Open.CREATE_NEW)) {
            ByteBuffer piece = ByteBuffer.allocate((int) Math.min(COPY_BYTES, to - from));
            for (long at = from; at < to; at += piece.limit()) {
                piece.clear().limit((int) Math.min(piece.capacity(), to - at));
                RecordReader.readFully(dat, files.dat(), piece, at, from);
                copy.write(piece.flip(), at - from);
            }
            copy.sync();
        } catch (IOException e) {
            try {
                disk.delete(kept);
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
        disk.syncDirectory(files.dataDirectory());
        dat.truncate(from);
        dat.sync();
        savedTo = kept;
    }

    // Avoid overwriting the tails saved by earlier repairs at the same offset, up to a limit.
    private Path unusedName(long from) throws IOException {
        Path name = files.truncatedTail(from);
        for (int i = 1; i < MAX_KEPT_PER_OFFSET && disk.exists(name); i++) {
            name = name.resolveSibling(files.truncatedTail(from).getFileName() + "." + i);
        }
        disk.delete(name);
        return name;
    }

    private void writeRows() throws IOException {
        long start = rows.rows() * IndexRow.BYTES;
        chunk.flip();
        for (int at = 0; at < chunk.limit(); at += IndexRow.BYTES)
            rows.added(IndexRow.keyBits(chunk, at), IndexRow.entry(chunk, at));
        idx.write(chunk, start);
        chunk.clear();
    }
}
