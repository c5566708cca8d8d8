package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * A needle found in the index. Keeps the volume's files open until it is closed. Not thread-safe.
 *
 * <p>To read a small record, pass a buffer of {@link #recordBytes()} to {@link #readNow}; if that returns false, call
 * {@link #read} on a thread that may block; then call {@link #parse}. For a large record, use {@link #data}.
 */
public final class FoundNeedle implements AutoCloseable {
    private final DeviceWatch device;
    private final RecordFile file;
    private final long keyBits;
    private final long offset;
    /** The body length from the index, corrected if the record header has a different valid length. */
    private int bodyBytes;

    private boolean closed;

    /**
     * Creates a handle.
     *
     * @param entry the offset and body length, packed as in {@link IndexEntry}
     */
    public FoundNeedle(DeviceWatch device, RecordFile file, long keyBits, long entry) {
        this.device = device;
        this.file = file;
        this.keyBits = keyBits;
        this.offset = IndexEntry.offset(entry);
        this.bodyBytes = Math.abs(IndexEntry.bodyBytes(entry));
    }

    /**
     * Where a record is stored. Two locations are equal only for the same record in the same open file, so an overwrite,
     * a vacuum or a remount changes the location.
     *
     * @param file see {@link RecordFile#identity}
     */
    public record Location(Object file, long offset) {}

    public Location location() {
        return new Location(file.identity(), offset);
    }

    /** Returns the same record in another view of its file. The result is closed separately. */
    public FoundNeedle in(RecordFile view) {
        return new FoundNeedle(device, view, keyBits, IndexEntry.of(offset, bodyBytes));
    }

    /** Returns the total length of the record. */
    public long recordBytes() {
        return file.version().recordBytes(bodyBytes);
    }

    /** Returns the body length, which includes the data, the metadata and their length fields. */
    public int bodyBytes() {
        return bodyBytes;
    }

    /** Returns whether the record has no data. Such a record has only a key and a cookie and need not be read. */
    public boolean isEmpty() {
        return bodyBytes == 0;
    }

    /** Returns the volume's compaction revision at the time of the lookup. */
    public int revision() {
        return file.revision();
    }

    /**
     * Reads as much of the record as is in the page cache, without blocking. The buffer's position tracks how many
     * bytes of the record have been read.
     *
     * @param target a direct buffer, initially at position 0, that is large enough for the record
     * @return true if the record is complete; false if {@link #read} must read the rest
     */
    public boolean readNow(ByteBuffer target) throws IOException {
        checkCapacity(target);
        int limit = target.limit();
        target.limit((int) recordBytes());
        try {
            int bytesRead = file.data().readNow(target, offset + target.position());
            if (bytesRead == DiskFile.WOULD_BLOCK) return false;
            return isComplete(target);
        } catch (DeviceErrorException e) {
            device.deviceFailed();
            throw e;
        } finally {
            target.limit(limit);
        }
    }

    /**
     * Reads the rest of the record; may block.
     *
     * @throws CorruptRecordException if the file ends inside the record
     */
    public void read(ByteBuffer target) throws IOException {
        checkCapacity(target);
        int limit = target.limit();
        target.limit((int) recordBytes());
        try {
            file.data().fill(target, offset + target.position());
            device.deviceWorked();
        } catch (DeviceErrorException e) {
            device.deviceFailed();
            throw e;
        } finally {
            target.limit(limit);
        }
        if (!isComplete(target)) {
            throw new CorruptRecordException(
                    file.path(),
                    offset,
                    "unexpected end of file inside the record for key " + Long.toHexString(keyBits));
        }
    }

    /**
     * Parses the record from a buffer filled by {@link #readNow} or {@link #read}. The record is a view of the buffer.
     *
     * @throws CorruptRecordException if the record does not match its index entry or fails its checksum
     */
    public NeedleRecord parse(ByteBuffer complete) throws CorruptRecordException {
        if (!isComplete(complete)) throw new IllegalStateException("record has not been fully read");
        complete.order(ByteOrder.BIG_ENDIAN);
        int recorded = NeedleHeader.bodyBytes(complete, 0);
        int valid = recorded == bodyBytes || !RecordReader.isPossibleLength(file.version(), bodyBytes, recorded)
                ? bodyBytes
                : recorded;
        // Without its padding, the record is followed by whatever the buffer held before.
        ByteBuffer bytes = complete.position() < recordBytes() ? complete.slice(0, complete.position()) : complete;
        NeedleRecord record = NeedleRecord.parse(bytes, file.version(), keyBits, valid, file.path(), offset);
        bodyBytes = valid;
        return record;
    }

    /**
     * Reads and parses the record into a new buffer; may block. Intended for callers off the hot path.
     *
     * @throws CorruptRecordException if the record is corrupt
     */
    public NeedleRecord readRecord() throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Math.toIntExact(recordBytes()));
        read(buffer);
        return parse(buffer);
    }

    /**
     * Reads the record's metadata without verifying its data; may block.
     *
     * @throws CorruptRecordException if the record is corrupt
     */
    public NeedleMetadata readMetadata() throws IOException {
        if (isEmpty()) return readRecord().metadata();
        return device.guarded(() -> checked(RecordReader::metadata));
    }

    /**
     * Like {@link #readMetadata}, but returns only the key and the cookie if the rest is corrupt, so that the file can
     * still be deleted.
     *
     * @throws CorruptRecordException if the header is corrupt
     */
    public NeedleMetadata readMetadataToDelete() throws IOException {
        try {
            return readMetadata();
        } catch (CorruptRecordException e) {
            ByteBuffer bytes = ByteBuffer.allocate(NeedleHeader.BYTES);
            RecordReader.readFully(file.data(), file.path(), bytes, offset, offset);
            NeedleHeader header = NeedleHeader.decode(bytes, 0);
            if (header.key().bits() != keyBits || header.bodyBytes() != bodyBytes) throw e;
            return NeedleMetadata.of(header);
        }
    }

    /**
     * Reads the whole record, verifies its checksum and returns its metadata; may block.
     *
     * @throws CorruptRecordException if the record is corrupt
     */
    public NeedleMetadata verify() throws IOException {
        return device.guarded(() -> checked(RecordReader::verify));
    }

    private interface Check {
        NeedleMetadata of(DiskFile dat, Path path, RecordVersion version, long offset, long keyBits, int bodyBytes)
                throws IOException;
    }

    private NeedleMetadata checked(Check check) throws IOException {
        try {
            return check.of(file.data(), file.path(), file.version(), offset, keyBits, bodyBytes);
        } catch (CorruptRecordException e) {
            int recorded = RecordReader.bodyBytes(file.data(), file.path(), file.version(), offset, bodyBytes);
            if (recorded == bodyBytes) throw e;
            // Only the checksum of the data shows which length is correct.
            NeedleMetadata metadata =
                    RecordReader.verify(file.data(), file.path(), file.version(), offset, keyBits, recorded);
            bodyBytes = recorded;
            return metadata;
        }
    }

    /**
     * Reads the record's metadata and opens its data for range reads; may block.
     *
     * @throws CorruptRecordException if the metadata is corrupt
     */
    public VerifiedData data(BlockChecksumCache cache) throws IOException {
        return new VerifiedData(this, readMetadata(), cache);
    }

    /** Fills the buffer with unverified data; may block. */
    void readData(ByteBuffer target, long dataOffset) throws IOException {
        device.guarded(() -> {
            RecordReader.readFully(file.data(), file.path(), target, dataAt() + dataOffset, offset);
            return target;
        });
    }

    /** Like {@link #readData}, but returns false instead of blocking. Requires a direct buffer. */
    boolean readDataNow(ByteBuffer target, long dataOffset) throws IOException {
        long start = dataAt() + dataOffset - target.position();
        while (target.hasRemaining()) {
            if (file.data().readNow(target, start + target.position()) <= 0) return false;
        }
        return true;
    }

    CorruptRecordException corruption(String problem) {
        return new CorruptRecordException(file.path(), offset, problem);
    }

    /** Returns whether this file may support {@link #sendData}. */
    public boolean canSend() {
        return file.data().canSend();
    }

    /**
     * Sends record data to a non-blocking socket using zero-copy I/O. The caller must have just read the same range
     * through {@link #data}, which verifies it and loads it into the page cache. May be called while another thread is
     * reading. See {@link DiskFile#send} for the return value.
     */
    public long sendData(int socket, long dataOffset, long bytes) throws IOException {
        if (dataOffset + bytes > bodyBytes)
            throw new IllegalArgumentException("send at offset " + dataOffset + " extends past the data");
        return device.guarded(() -> file.data().send(socket, dataAt() + dataOffset, bytes));
    }

    private long dataAt() {
        return offset
                + (file.version() == RecordVersion.V1 ? NeedleRecord.DATA_AT - Integer.BYTES : NeedleRecord.DATA_AT);
    }

    /** Releases the files. */
    @Override
    public void close() {
        if (closed) return;
        closed = true;
        file.release();
    }

    // A record counts as complete even if the file ends inside its padding.
    private boolean isComplete(ByteBuffer target) {
        return target.position() >= recordBytes() - file.version().paddingBytes(bodyBytes);
    }

    private void checkCapacity(ByteBuffer target) {
        if (target.limit() < recordBytes()) {
            throw new IllegalArgumentException(
                    "buffer of " + target.limit() + " bytes is too small for a record of " + recordBytes() + " bytes");
        }
    }
}
