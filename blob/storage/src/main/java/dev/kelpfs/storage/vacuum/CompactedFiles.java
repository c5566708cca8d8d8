package dev.kelpfs.storage.vacuum;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.volume.RewrittenIndex;
import dev.kelpfs.storage.volume.VolumeRewrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The two files that a vacuum writes, and their in-memory index. Writes are buffered. Not thread-safe. */
final class CompactedFiles {
    private static final Logger LOG = LoggerFactory.getLogger(CompactedFiles.class);
    private static final int MIN_DAT_BUFFER_BYTES = 64 * 1024;
    private static final int MAX_DAT_BUFFER_BYTES = 1 << 20;
    private static final int IDX_BUFFER_BYTES = 16 * 1024;

    private final Disk disk;
    private final VolumeFiles files;
    private DiskFile dat;
    private DiskFile idx;
    private final RewrittenIndex index;
    private final ByteBuffer datBuffer;
    private final ByteBuffer idxBuffer = ByteBuffer.allocateDirect(IDX_BUFFER_BYTES);
    private long datWritten;
    private long idxWritten;
    private long datSynced;
    private long recordStart;
    private boolean handedOver;

    private CompactedFiles(VolumeRewrite rewrite, DiskFile dat, DiskFile idx, long expectedBytes) {
        this.disk = rewrite.disk();
        this.files = rewrite.files();
        this.dat = dat;
        this.idx = idx;
        this.index = rewrite.newIndex();
        this.datBuffer =
                ByteBuffer.allocateDirect(Math.clamp(expectedBytes, MIN_DAT_BUFFER_BYTES, MAX_DAT_BUFFER_BYTES));
    }

    /**
     * Creates the files and writes the superblock.
     *
     * @param expectedBytes approximate length of the data file
     * @param preallocateBytes minimum space to preallocate for it
     * @throws dev.kelpfs.disk.DiskFullException if there is not enough space
     */
    static CompactedFiles create(VolumeRewrite rewrite, long expectedBytes, long preallocateBytes) throws IOException {
        VolumeFiles files = rewrite.files();
        DiskFile dat = rewrite.disk().open(files.compactedDat(), Open.CREATE_NEW);
        try {
            dat.reserve(Math.max(expectedBytes, preallocateBytes));
            DiskFile idx = rewrite.disk().open(files.compactedIdx(), Open.CREATE_NEW);
            CompactedFiles created = new CompactedFiles(rewrite, dat, idx, expectedBytes);
            created.write(rewrite.newSuperblock());
            created.recordStart = created.datEnd();
            return created;
        } catch (IOException | RuntimeException e) {
            dat.close();
            throw e;
        }
    }

    DiskFile dat() {
        return dat;
    }

    DiskFile idx() {
        return idx;
    }

    RewrittenIndex index() {
        return index;
    }

    /** Returns the end offsets of both files, including buffered writes. */
    VolumeRewrite.Ends ends() {
        return new VolumeRewrite.Ends(datEnd(), idxEnd());
    }

    private long datEnd() {
        return datWritten + datBuffer.position();
    }

    private long idxEnd() {
        return idxWritten + idxBuffer.position();
    }

    /** Returns the number of data file bytes written since the last sync. */
    long unsyncedBytes() {
        return datEnd() - datSynced;
    }

    /** Appends to the current record. */
    void write(ByteBuffer bytes) throws IOException {
        if (bytes.remaining() > datBuffer.remaining()) flushDat();
        if (bytes.remaining() <= datBuffer.remaining()) {
            datBuffer.put(bytes);
            return;
        }
        long length = bytes.remaining();
        dat.write(bytes, datWritten);
        datWritten += length;
    }

    /** Ends the current record, which holds a live needle. */
    void endLive(long keyBits, int bodyBytes) throws IOException {
        long entry = IndexEntry.of(recordStart, bodyBytes);
        endRecord(keyBits, entry);
        index.put(keyBits, entry);
    }

    /** Ends the current record, which is a delete marker for a needle that was already copied. */
    void endDeletion(long keyBits) throws IOException {
        endRecord(keyBits, IndexEntry.of(recordStart, IndexEntry.DELETED_BODY_BYTES));
        index.delete(keyBits);
    }

    private void endRecord(long keyBits, long entry) throws IOException {
        long end = datEnd();
        if (end % RecordVersion.UNIT_BYTES != 0)
            throw new IllegalStateException("record ends at unaligned offset " + end);
        if (recordStart >= IndexEntry.OFFSET_LIMIT_BYTES) {
            throw new IOException(files.compactedDat() + " has reached " + recordStart
                    + " bytes, the maximum that its index can address");
        }
        if (idxBuffer.remaining() < IndexRow.BYTES) flushIdx();
        IndexRow.encode(idxBuffer, keyBits, entry);
        recordStart = end;
    }

    /** Discards the partially written current record. */
    void dropRecord() throws IOException {
        flushDat();
        if (dat.size() > recordStart) dat.truncate(recordStart);
        datWritten = recordStart;
    }

    void flush() throws IOException {
        flushDat();
        flushIdx();
    }

    private void flushDat() throws IOException {
        int bytes = datBuffer.flip().remaining();
        if (bytes > 0) dat.write(datBuffer, datWritten);
        datWritten += bytes;
        datBuffer.clear();
    }

    private void flushIdx() throws IOException {
        int bytes = idxBuffer.flip().remaining();
        if (bytes > 0) idx.write(idxBuffer, idxWritten);
        idxWritten += bytes;
        idxBuffer.clear();
    }

    /** Syncs the contents of both files, but not their directory entries. */
    void sync() throws IOException {
        flush();
        dat.sync();
        idx.sync();
        datSynced = datWritten;
    }

    /** Returns whether both files still exist under their temporary names. */
    boolean exist() {
        return disk.exists(files.compactedDat()) && disk.exists(files.compactedIdx());
    }

    /** Reopens the files under their final names after the rename, so that error messages show the right paths. */
    void reopenAsVolume() {
        DiskFile[] before = {dat, idx};
        try {
            DiskFile renamed = disk.open(files.dat(), Open.READ_WRITE);
            try {
                idx = disk.open(files.idx(), Open.READ_WRITE);
                dat = renamed;
            } catch (IOException e) {
                renamed.close();
                throw e;
            }
            for (DiskFile file : before) file.close();
        } catch (IOException e) {
            LOG.warn(
                    "{}: failed to reopen after vacuum; error messages will show the temporary file name: {}",
                    files.dat(),
                    e.getMessage());
        }
    }

    /** Transfers ownership of the files and index to the volume. */
    void handOver() {
        handedOver = true;
    }

    /** Closes the files without deleting them and frees the index, unless ownership has passed to the volume. */
    void close() throws IOException {
        if (handedOver) return;
        index.close();
        try {
            dat.close();
        } finally {
            idx.close();
        }
    }
}
