package dev.kelpfs.storage.files;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Reads records of any length using bounded buffers. */
public final class RecordReader {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;

    private RecordReader() {}

    /**
     * Reads a record's header and metadata, skipping the data and the checksum verification. The body must not be
     * empty.
     *
     * @throws CorruptRecordException if the record at this offset is not the expected one
     */
    public static NeedleMetadata metadata(
            DiskFile file, Path path, RecordVersion version, long offset, long keyBits, int bodyBytes)
            throws IOException {
        int headBytes = headBytes(version);
        ByteBuffer head = ByteBuffer.allocate(headBytes);
        readFully(file, path, head, offset, offset);
        int dataBytes = version == RecordVersion.V1 ? bodyBytes : head.getInt(headBytes - Integer.BYTES);
        int metadataBytes = version == RecordVersion.V1 ? 0 : bodyBytes - Integer.BYTES - dataBytes;
        if (dataBytes < 0 || metadataBytes < 0) {
            throw new CorruptRecordException(
                    path,
                    offset,
                    "data length " + Integer.toUnsignedString(dataBytes) + " does not fit in a body of " + bodyBytes
                            + " bytes");
        }
        if (metadataBytes > BUFFER_BYTES) {
            throw new CorruptRecordException(
                    path, offset, "metadata length of " + metadataBytes + " bytes exceeds the maximum");
        }
        ByteBuffer rest = readPadded(
                file,
                path,
                offset + headBytes + dataBytes,
                metadataBytes + version.tailBytes(),
                version.paddingBytes(bodyBytes),
                offset);
        return NeedleRecord.parseMetadata(head, rest, version, keyBits, bodyBytes, path, offset);
    }

    /**
     * Reads and verifies a whole record.
     *
     * @throws CorruptRecordException if the record does not have the expected key and length, or fails its checksum
     */
    public static NeedleMetadata verify(
            DiskFile file, Path path, RecordVersion version, long offset, long keyBits, int bodyBytes)
            throws IOException {
        long recordBytes = version.recordBytes(bodyBytes);
        if (recordBytes <= BUFFER_BYTES) {
            int paddingBytes = version.paddingBytes(bodyBytes);
            ByteBuffer record = readPadded(file, path, offset, (int) recordBytes - paddingBytes, paddingBytes, offset);
            return NeedleRecord.parse(record, version, keyBits, bodyBytes, path, offset)
                    .metadata();
        }
        NeedleMetadata metadata = metadata(file, path, version, offset, keyBits, bodyBytes);
        CRC32C crc = new CRC32C();
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        long end = offset + headBytes(version) + metadata.dataBytes();
        for (long at = offset + headBytes(version); at < end; at += buffer.limit()) {
            buffer.clear().limit((int) Math.min(BUFFER_BYTES, end - at));
            readFully(file, path, buffer, at, offset);
            crc.update(buffer.flip());
        }
        if (!NeedleChecksum.matches(metadata.checksum(), (int) crc.getValue())) {
            throw new CorruptRecordException(
                    path,
                    offset,
                    "checksum of key " + Long.toHexString(keyBits) + " is " + metadata.etag() + ", expected "
                            + NeedleChecksum.etag((int) crc.getValue()));
        }
        return metadata.withChecksum((int) crc.getValue());
    }

    /**
     * Reads a whole record without checking its key.
     *
     * @throws CorruptRecordException if no record with this body length starts at the offset, or the record fails its
     *     checksum
     */
    public static RawRecord raw(DiskFile file, Path path, RecordVersion version, long offset, int bodyBytes)
            throws IOException {
        long bytes = version.recordBytes(bodyBytes);
        long available = Math.min(bytes, file.size() - offset);
        boolean plausible = offset >= Superblock.BYTES
                && offset % RecordVersion.UNIT_BYTES == 0
                && available >= bytes - version.paddingBytes(bodyBytes)
                && bytes <= MAX_ARRAY_BYTES;
        if (plausible) {
            // Check the header before allocating memory for a length that may be wrong.
            ByteBuffer head = ByteBuffer.allocate(NeedleHeader.BYTES);
            readFully(file, path, head, offset, offset);
            plausible = NeedleHeader.decode(head, 0).bodyBytes() == bodyBytes;
        }
        if (!plausible)
            throw new CorruptRecordException(
                    path, offset, "no record with a body of " + bodyBytes + " bytes starts at this offset");
        int paddingBytes = version.paddingBytes(bodyBytes);
        ByteBuffer record = readPadded(file, path, offset, (int) bytes - paddingBytes, paddingBytes, offset);
        return RawRecord.of(record, version, bodyBytes, path, offset);
    }

    /**
     * Returns whether an index row with body length {@code inRow} may belong to a record with body length
     * {@code inRecord}. A power loss can corrupt the last byte of a row, and opening a volume checks only the last few
     * rows, so the two lengths may differ. They are compatible if they give the same padded record size. The checksum
     * then determines which length is correct, since its position depends on the length.
     */
    public static boolean isPossibleLength(RecordVersion version, int inRow, int inRecord) {
        return inRow > 0 && inRecord > 0 && version.recordBytes(inRow) == version.recordBytes(inRecord);
    }

    /**
     * Returns the effective body length of a record: the length in its header if that is compatible with the index
     * row's length {@code inRow}, otherwise {@code inRow}. Does not verify the checksum.
     *
     * @throws CorruptRecordException if the file ends inside the record
     */
    public static int bodyBytes(DiskFile file, Path path, RecordVersion version, long offset, int inRow)
            throws IOException {
        ByteBuffer header = ByteBuffer.allocate(NeedleHeader.BYTES);
        readFully(file, path, header, offset, offset);
        int inRecord = NeedleHeader.bodyBytes(header, 0);
        return isPossibleLength(version, inRow, inRecord) ? inRecord : inRow;
    }

    /** Reads the end of a record. If the file ends inside the padding, all of the padding reads as zeros. */
    private static ByteBuffer readPadded(
            DiskFile file, Path path, long from, int bytes, int paddingBytes, long recordOffset) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(bytes + paddingBytes);
        try {
            readFully(file, path, target, from, recordOffset);
        } catch (CorruptRecordException e) {
            if (target.position() < bytes) throw e;
            target.put(bytes, new byte[paddingBytes]);
        }
        return target.clear();
    }

    /** Fills the buffer, leaving its position at the limit. */
    public static void readFully(DiskFile file, Path path, ByteBuffer target, long from, long recordOffset)
            throws IOException {
        if (!file.fill(target, from)) {
            throw new CorruptRecordException(path, recordOffset, "unexpected end of file inside the record");
        }
    }

    /** Returns the offset of the data within a record. */
    public static int headBytes(RecordVersion version) {
        return version == RecordVersion.V1 ? NeedleRecord.DATA_AT - Integer.BYTES : NeedleRecord.DATA_AT;
    }
}
