package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.DamagedRecordException;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * A needle that was found in the index. It keeps the volume's files open until it is closed. Used by one thread at a
 * time.
 *
 * <p>To read small records: pass a buffer of {@link #recordBytes()} to {@link #readNow}; if that returns false, call
 * {@link #read} on a thread that may block; then {@link #parse}. For large ones: {@link #readMetadata}, then
 * {@link #readData} piece by piece.
 */
public final class FoundNeedle implements AutoCloseable {
    private final DeviceWatch device;
    private final RecordFile file;
    private final long keyBits;
    private final long offset;
    /** The length in the index, until the record itself has shown another one. */
    private int bodyBytes;
    private boolean closed;

    /** @param entry offset and body length, as {@link IndexEntry} packs them */
    public FoundNeedle(DeviceWatch device, RecordFile file, long keyBits, long entry) {
        this.device = device;
        this.file = file;
        this.keyBits = keyBits;
        this.offset = IndexEntry.offset(entry);
        this.bodyBytes = Math.abs(IndexEntry.bodyBytes(entry));
    }

    /** Length of the whole record. */
    public long recordBytes() {
        return file.version().recordBytes(bodyBytes);
    }

    /** Length of its body: data, metadata and their lengths. */
    public int bodyBytes() {
        return bodyBytes;
    }

    /** True if there is no data. Such a record has only key and cookie, and need not be read. */
    public boolean isEmpty() {
        return bodyBytes == 0;
    }

    /** How often the volume had been vacuumed when the needle was found. */
    public int revision() {
        return file.revision();
    }

    /**
     * Reads as much of the record as is in memory, from the buffer's position on, without waiting for the disk. The
     * position is the number of bytes of the record read so far.
     *
     * @param target a direct buffer that starts at position 0 and has room for the record
     * @return true if the record is complete; false if {@link #read} has to read the rest
     */
    public boolean readNow(ByteBuffer target) throws IOException {
        checkRoom(target);
        int limit = target.limit();
        target.limit((int) recordBytes());
        try {
            int got = file.data().readNow(target, offset + target.position());
            if (got == DiskFile.WOULD_BLOCK) return false;
            return isComplete(target);
        } catch (DeviceErrorException failed) {
            device.deviceFailed();
            throw failed;
        } finally {
            target.limit(limit);
        }
    }

    /**
     * Reads the rest of the record; may block.
     *
     * @throws DamagedRecordException if the file ends before the record does
     */
    public void read(ByteBuffer target) throws IOException {
        checkRoom(target);
        int limit = target.limit();
        target.limit((int) recordBytes());
        try {
            while (target.hasRemaining()) {
                if (file.data().read(target, offset + target.position()) < 0) break;
            }
            device.deviceWorked();
        } catch (DeviceErrorException failed) {
            device.deviceFailed();
            throw failed;
        } finally {
            target.limit(limit);
        }
        if (!isComplete(target)) {
            throw new DamagedRecordException(file.path(), offset, "unexpected end of file inside the record for key " + Long.toHexString(keyBits));
        }
    }

    /**
     * Parses the record in a buffer that {@link #readNow} or {@link #read} has completed. The record is a view on the
     * buffer.
     *
     * @throws DamagedRecordException if it is not the record that the index names, or its checksum fails
     */
    public NeedleRecord parse(ByteBuffer complete) throws DamagedRecordException {
        if (!isComplete(complete)) throw new IllegalStateException("record has not been fully read");
        complete.order(ByteOrder.BIG_ENDIAN);
        int recorded = NeedleHeader.bodyBytes(complete, 0);
        int valid = recorded == bodyBytes || !RecordReader.isPossibleLength(file.version(), bodyBytes, recorded) ? bodyBytes : recorded;
        NeedleRecord record = NeedleRecord.parse(complete, file.version(), keyBits, valid, file.path(), offset);
        bodyBytes = valid;
        return record;
    }

    /**
     * Reads and parses the record into a new buffer; may block. For callers that do not need speed.
     *
     * @throws DamagedRecordException if it is damaged
     */
    public NeedleRecord readRecord() throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Math.toIntExact(recordBytes()));
        read(buffer);
        return parse(buffer);
    }

    /**
     * Reads everything but the data of a record with data; may block. The checksum is not verified: callers that stream
     * the data compute it meanwhile and compare it with {@link NeedleMetadata#checksum()} in either form.
     *
     * @throws DamagedRecordException if it is damaged
     */
    public NeedleMetadata readMetadata() throws IOException {
        if (isEmpty()) return readRecord().metadata();
        return device.guarded(() -> checked(RecordReader::metadata));
    }

    /**
     * Reads the whole record, verifies its checksum and returns everything but the data; may block.
     *
     * @throws DamagedRecordException if it is damaged
     */
    public NeedleMetadata verify() throws IOException {
        return device.guarded(() -> checked(RecordReader::verify));
    }

    private interface Check {
        NeedleMetadata of(DiskFile dat, Path path, RecordVersion version, long offset, long keyBits, int bodyBytes) throws IOException;
    }

    private NeedleMetadata checked(Check check) throws IOException {
        try {
            return check.of(file.data(), file.path(), file.version(), offset, keyBits, bodyBytes);
        } catch (DamagedRecordException damaged) {
            int recorded = RecordReader.bodyBytes(file.data(), file.path(), file.version(), offset, bodyBytes);
            if (recorded == bodyBytes) throw damaged;
            NeedleMetadata metadata = check.of(file.data(), file.path(), file.version(), offset, keyBits, recorded);
            bodyBytes = recorded;
            return metadata;
        }
    }

    /**
     * Reads data of a record with data from {@code dataOffset} on, as much as fits into the buffer; may block. The
     * caller must not ask for more than {@link NeedleMetadata#dataBytes()}.
     *
     * @return bytes read, at least 1
     * @throws DamagedRecordException if the file ends there
     */
    public int readData(ByteBuffer target, long dataOffset) throws IOException {
        if (dataOffset + target.remaining() > bodyBytes) throw new IllegalArgumentException("read at offset " + dataOffset + " extends past the data");
        int got = device.guarded(() -> file.data().read(target, dataAt() + dataOffset));
        if (got <= 0) throw new DamagedRecordException(file.path(), offset, "unexpected end of file inside the data");
        return got;
    }

    /** True if {@link #sendData} may work for this file. */
    public boolean canSend() {
        return file.data().canSend();
    }

    /**
     * Lets the kernel copy data of a record to a non-blocking socket; may wait for the disk unless the data were read
     * just before. May be called while another thread reads. Arguments as for {@link #readData}, results as for
     * {@link DiskFile#send}.
     */
    public long sendData(int socket, long dataOffset, long bytes) throws IOException {
        if (dataOffset + bytes > bodyBytes) throw new IllegalArgumentException("send at offset " + dataOffset + " extends past the data");
        return device.guarded(() -> file.data().send(socket, dataAt() + dataOffset, bytes));
    }

    private long dataAt() {
        return offset + (file.version() == RecordVersion.V1 ? NeedleRecord.DATA_AT - Integer.BYTES : NeedleRecord.DATA_AT);
    }

    /** Releases the files. */
    @Override
    public void close() {
        if (closed) return;
        closed = true;
        file.release();
    }

    // The content of the padding does not matter, so the file may end inside it.
    private boolean isComplete(ByteBuffer target) {
        return target.position() >= recordBytes() - file.version().paddingBytes(bodyBytes);
    }

    private void checkRoom(ByteBuffer target) {
        if (target.limit() < recordBytes()) {
            throw new IllegalArgumentException("buffer of " + target.limit() + " bytes is too small for a record of " + recordBytes() + " bytes");
        }
    }
}
