package dev.kelpfs.storage.vacuum;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.needle.RecordEncoder;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Copies individual records from the old data file to the new one. The header, body and timestamp are copied verbatim,
 * the checksum is verified and written in plain form, and the padding is regenerated with a metadata checksum. Not
 * thread-safe.
 */
final class RecordCopier {
    private final RecordSource source;
    private final CompactedFiles target;
    private final RecordEncoder encoder;

    RecordCopier(RecordSource source, CompactedFiles target) {
        this.source = source;
        this.target = target;
        this.encoder = new RecordEncoder(source.version());
    }

    /** Decides from a record's metadata whether to copy it. */
    @FunctionalInterface
    interface Filter {
        Filter ALL = _ -> true;

        boolean accepts(NeedleMetadata record);
    }

    /**
     * Copies a live needle's record. If the index row and the record have different body lengths but the same record
     * size, the record's length is used provided its checksum is valid, as on the read path, and the new row gets that
     * length.
     *
     * @return false if the filter excluded the record
     * @throws UnreadableRecordException if the record is corrupt, in which case the new file is unchanged
     */
    boolean copy(long keyBits, long entry, Filter filter) throws IOException {
        int bodyBytes = IndexEntry.bodyBytes(entry);
        long offset = IndexEntry.offset(entry);
        try {
            try {
                return copy(keyBits, offset, bodyBytes, filter);
            } catch (CorruptRecordException e) {
                int bodyBytesInRecord =
                        RecordReader.bodyBytes(source.file(), source.path(), source.version(), offset, bodyBytes);
                if (bodyBytesInRecord == bodyBytes) throw e;
                // With a wrong length, the filter would see a wrong timestamp and could drop the record as expired.
                RecordReader.verify(source.file(), source.path(), source.version(), offset, keyBits, bodyBytesInRecord);
                return copy(keyBits, offset, bodyBytesInRecord, filter);
            }
        } catch (CorruptRecordException e) {
            throw new UnreadableRecordException(keyBits, e);
        }
    }

    private boolean copy(long keyBits, long offset, int bodyBytes, Filter filter) throws IOException {
        boolean copied = source.isSmall(bodyBytes)
                ? copySmall(keyBits, offset, bodyBytes, filter)
                : copyLarge(keyBits, offset, bodyBytes, filter);
        if (copied) target.endLive(keyBits, bodyBytes);
        return copied;
    }

    private boolean copySmall(long keyBits, long offset, int bodyBytes, Filter filter) throws IOException {
        ByteBuffer bytes = source.record(offset, bodyBytes);
        NeedleMetadata record = NeedleRecord.parse(bytes, source.version(), keyBits, bodyBytes, source.path(), offset)
                .metadata();
        if (!filter.accepts(record)) return false;
        target.write(bytes.slice(0, NeedleHeader.BYTES + bodyBytes));
        target.write(encoder.encodeTail(bodyBytes, record));
        return true;
    }

    private boolean copyLarge(long keyBits, long offset, int bodyBytes, Filter filter) throws IOException {
        RecordVersion version = source.version();
        NeedleMetadata record =
                RecordReader.metadata(source.file(), source.path(), version, offset, keyBits, bodyBytes);
        if (!filter.accepts(record)) return false;
        long dataStart = offset + RecordReader.headBytes(version);
        long dataEnd = dataStart + record.dataBytes();
        CRC32C crc = new CRC32C();
        try {
            copy(offset, dataStart, offset, null);
            copy(dataStart, dataEnd, offset, crc);
            copy(dataEnd, offset + NeedleHeader.BYTES + bodyBytes, offset, null);
            int plain = (int) crc.getValue();
            if (!NeedleChecksum.matches(record.checksum(), plain)) {
                throw new CorruptRecordException(
                        source.path(),
                        offset,
                        "checksum of key " + Long.toHexString(keyBits) + " is " + record.etag() + ", expected "
                                + NeedleChecksum.etag(plain));
            }
            target.write(encoder.encodeTail(bodyBytes, record.withChecksum(plain)));
            return true;
        } catch (CorruptRecordException e) {
            target.dropRecord();
            throw e;
        }
    }

    private void copy(long from, long to, long recordOffset, @Nullable CRC32C crc) throws IOException {
        ByteBuffer piece = source.scratch();
        for (long at = from; at < to; at += piece.limit()) {
            piece.clear().limit((int) Math.min(piece.capacity(), to - at));
            if (!source.file().fill(piece, at)) {
                throw new CorruptRecordException(
                        source.path(), recordOffset, "unexpected end of file inside the record");
            }
            piece.flip();
            if (crc != null) crc.update(piece.duplicate());
            target.write(piece);
        }
    }

    /**
     * Copies a delete marker, or writes a new one if it is unreadable.
     *
     * @param entry the deletion's index entry
     * @param nowEpochNanos the timestamp for a new marker
     */
    void copyDeletion(long keyBits, long entry, long nowEpochNanos) throws IOException {
        Cookie cookie = RecordEncoder.MARKER_COOKIE;
        int checksum = 0;
        long nanos = nowEpochNanos;
        try {
            NeedleMetadata marker = marker(keyBits, entry);
            cookie = marker.cookie();
            checksum = marker.checksum();
            nanos = marker.appendEpochNanos();
        } catch (CorruptRecordException e) {
            // Use the defaults. Volumes in a remote tier have no delete markers, and an index row cannot address a
            // marker beyond 32 GiB.
        }
        target.write(encoder.encodeMarker(keyBits, cookie, checksum, nanos));
        target.endDeletion(keyBits);
    }

    private NeedleMetadata marker(long keyBits, long entry) throws IOException {
        long offset = IndexEntry.offset(entry);
        if (offset == 0) throw new CorruptRecordException(source.path(), 0, "the row does not point to a marker");
        return NeedleRecord.parse(source.record(offset, 0), source.version(), keyBits, 0, source.path(), offset)
                .metadata();
    }
}
