package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.files.Superblock;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.repair.DroppedRecordCheck;
import dev.kelpfs.storage.repair.EmptyRecord;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A point-in-time snapshot of a volume's files, which stay open until the snapshot is closed. The volume can still be
 * read, written and vacuumed. Not thread-safe.
 */
public final class PinnedFiles implements AutoCloseable {
    private final Volume volume;
    private final FileGeneration generation;
    private final Lengths expected;
    private final Lengths found;
    private final ByteBuffer start;
    private boolean closed;

    private PinnedFiles(Volume volume, FileGeneration generation, Lengths expected, Lengths found) {
        this.volume = volume;
        this.generation = generation;
        this.expected = expected;
        this.found = found;
        this.start = ByteBuffer.allocate((int) generation.version.recordBytes(0));
    }

    /**
     * Acquires the volume's current files. Runs under the write lock, so that they are not concurrently replaced or
     * written.
     */
    static PinnedFiles of(Volume volume, FileGeneration generation, AppendLog log) throws IOException {
        Lengths found = new Lengths(generation.dat.size(), generation.idx.size());
        if (!generation.acquire()) throw new IllegalStateException("the current files of " + volume + " are closed");
        return new PinnedFiles(volume, generation, new Lengths(log.datEnd(), log.idxEnd()), found);
    }

    /** The lengths of the data and index files, in bytes. */
    public record Lengths(long dat, long idx) {}

    public VolumeFiles files() {
        return volume.files();
    }

    public RecordVersion version() {
        return generation.version;
    }

    /** Returns the expected lengths based on what the volume has written, including the final padding. */
    public Lengths expected() {
        return expected;
    }

    /** Returns the actual file lengths at the time the files were pinned. */
    public Lengths found() {
        return found;
    }

    /** Returns the compaction revision, modulo 65,536. Offsets are valid only for this revision. */
    public int revision() {
        return generation.revision;
    }

    /** Returns the index file. */
    public DiskFile idx() {
        return generation.idx;
    }

    /** Returns the data file. */
    public DiskFile dat() {
        return generation.dat;
    }

    /** Returns false if the row's needle has since been deleted or overwritten. */
    public boolean isLive(long keyBits, long entry) {
        return generation.index.find(keyBits) == entry;
    }

    /**
     * Returns a key's current entry, packed as in {@link IndexEntry}. The length is negated if the needle is deleted.
     */
    public long liveEntry(long keyBits) {
        return generation.index.find(keyBits);
    }

    /** Returns false once the volume has been unmounted. */
    public boolean isMounted() {
        return volume.isMounted();
    }

    /** Returns the offset of the first record. */
    public long firstRecordAt() throws IOException {
        long firstRecord = Superblock.read(generation.dat, generation.datPath).firstRecordAt(generation.version);
        return firstRecord <= expected.dat() ? firstRecord : Superblock.BYTES;
    }

    /**
     * Starts a search for unindexed records.
     *
     * @param readListener notified of the size of each read
     */
    public DroppedRecordCheck checkDroppedRecords(DroppedRecordCheck.ReadListener readListener) throws IOException {
        return new DroppedRecordCheck(
                generation.dat,
                generation.version,
                generation.index,
                files(),
                firstRecordAt(),
                expected.dat(),
                readListener);
    }

    /**
     * Reads the record that an index row points to and verifies it against the row.
     *
     * @param entry the row's entry, with a non-zero offset
     * @throws CorruptRecordException if the record is corrupt or does not match
     */
    public void verify(long keyBits, long entry) throws IOException {
        volume.guarded(() -> {
            if (IndexEntry.bodyBytes(entry) > 0) {
                RecordReader.verify(
                        generation.dat,
                        generation.datPath,
                        generation.version,
                        IndexEntry.offset(entry),
                        keyBits,
                        IndexEntry.bodyBytes(entry));
            } else {
                verifyBodiless(keyBits, entry);
            }
            return true;
        });
    }

    private void verifyBodiless(long keyBits, long entry) throws IOException {
        boolean deletion = IndexEntry.bodyBytes(entry) == IndexEntry.DELETED_BODY_BYTES;
        long offset = IndexEntry.offset(entry);
        boolean fits = isBodiless(keyBits, offset)
                // An index row has a limited offset range, so the offsets of deletions beyond that limit wrap around to
                // 0.
                || (deletion && isBodiless(keyBits, offset + IndexEntry.OFFSET_LIMIT_BYTES));
        if (!fits || (!deletion && IndexEntry.bodyBytes(entry) != 0)) {
            throw new CorruptRecordException(
                    generation.datPath,
                    offset,
                    "the index has " + (deletion ? "a deletion" : "an empty file") + " for key "
                            + Long.toHexString(keyBits) + " at this offset, but the data file does not");
        }
        boolean conflicts = switch (EmptyRecord.of(start, generation.version)) {
            case LIVE_EMPTY -> deletion;
            case DELETION, TORN -> !deletion;
            case EITHER -> false;
        };
        if (conflicts) {
            throw new CorruptRecordException(
                    generation.datPath,
                    offset,
                    "key " + Long.toHexString(keyBits)
                            + (deletion
                                    ? " is deleted in the index but is an empty file in the data file"
                                    : " is an empty file in the index but is deleted in the data file"));
        }
    }

    private boolean isBodiless(long keyBits, long offset) throws IOException {
        start.clear();
        generation.dat.fill(start, offset);
        start.flip();
        if (start.limit() < NeedleHeader.BYTES + generation.version.tailBytes()) return false;
        NeedleHeader header = NeedleHeader.decode(start, 0);
        return header.key().bits() == keyBits && header.bodyBytes() == 0;
    }

    /** Releases the files. */
    @Override
    public void close() {
        if (closed) return;
        closed = true;
        generation.release();
    }
}
