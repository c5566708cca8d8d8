package dev.kelpfs.storage.volume;

import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/**
 * Decides whether a record from another replica may replace a local one. The other replica may have missed an overwrite,
 * and a repaired record counts as the newest when replicas are reconciled, so it must be the same version of the file.
 * Methods may block.
 *
 * <p>Source: docs/corruption.md, Repair.
 *
 * @param idxEnd the length of the index file
 * @param entry the local index entry, which must be live
 */
record RepairCandidate(FileGeneration local, long idxEnd, long keyBits, long entry, RawRecord record) {
    private static final int PIECE_BYTES = 64 << 10;

    /** Append times outside these bounds are taken for garbage. */
    private static final Duration MAX_SKEW = Duration.ofDays(1);

    private static final Duration MAX_OVERWRITE_AGE = Duration.ofDays(3650);

    /** Returns whether the local record is corrupt or unreadable. */
    boolean isNeeded() throws IOException {
        try {
            RecordReader.verify(
                    local.dat,
                    local.datPath,
                    local.version,
                    IndexEntry.offset(entry),
                    keyBits,
                    IndexEntry.bodyBytes(entry));
            return false;
        } catch (CorruptRecordException | DeviceErrorException e) {
            return true;
        }
    }

    /** Returns whether the record has the data that the local one had before it became corrupt. */
    boolean isSameVersion() throws IOException {
        int bodyBytes = IndexEntry.bodyBytes(entry);
        if (bodyBytes == 0 || record.bodyBytes() == 0) return bodyBytes == record.bodyBytes();
        OptionalInt stored = storedChecksum(entry);
        OptionalInt computed = computedChecksum();
        if (matches(stored) || matches(computed)) return true;
        if (bodyBytes != record.bodyBytes()) return false;
        if (stored.isPresent()
                && computed.isPresent()
                && NeedleChecksum.matches(stored.getAsInt(), computed.getAsInt())) return false;
        // A lost sector can take both the data and the checksum with it.
        return !hasIntactTail() && !hasLaterAppendTime(stored) && !matchesOlderRecord();
    }

    private boolean matches(OptionalInt checksum) {
        return checksum.isPresent()
                && NeedleChecksum.matches(checksum.getAsInt(), record.metadata().checksum());
    }

    private OptionalInt storedChecksum(long of) throws IOException {
        ByteBuffer checksum = ByteBuffer.allocate(Integer.BYTES);
        return read(checksum, IndexEntry.offset(of) + NeedleHeader.BYTES + IndexEntry.bodyBytes(of))
                ? OptionalInt.of(checksum.getInt(0))
                : OptionalInt.empty();
    }

    /** Uses the other record's data length, because the local one may be corrupt. */
    private OptionalInt computedChecksum() throws IOException {
        int dataBytes = record.metadata().dataBytes();
        long start = IndexEntry.offset(entry) + RecordReader.headBytes(local.version);
        CRC32C crc = new CRC32C();
        ByteBuffer piece = ByteBuffer.allocate(Math.min(dataBytes, PIECE_BYTES));
        for (int at = 0; at < dataBytes; at += piece.limit()) {
            if (!read(piece.clear().limit(Math.min(piece.capacity(), dataBytes - at)), start + at))
                return OptionalInt.empty();
            crc.update(piece.flip());
        }
        return OptionalInt.of((int) crc.getValue());
    }

    private boolean hasIntactTail() throws IOException {
        try {
            NeedleMetadata metadata = RecordReader.metadata(
                    local.dat,
                    local.datPath,
                    local.version,
                    IndexEntry.offset(entry),
                    keyBits,
                    IndexEntry.bodyBytes(entry));
            return metadata.checksum() != 0;
        } catch (CorruptRecordException | DeviceErrorException e) {
            return false;
        }
    }

    /** Returns whether the end of the record survives, even if its header does not, and could be that of an overwrite. */
    private boolean hasLaterAppendTime(OptionalInt storedChecksum) throws IOException {
        if (local.version != RecordVersion.V3 || storedChecksum.orElse(0) == 0) return false;
        ByteBuffer time = ByteBuffer.allocate(Long.BYTES);
        long checksumAt = IndexEntry.offset(entry) + NeedleHeader.BYTES + IndexEntry.bodyBytes(entry);
        if (!read(time, checksumAt + Integer.BYTES)) return false;
        long laterNanos = time.getLong(0) - record.metadata().appendEpochNanos();
        return laterNanos > -MAX_SKEW.toNanos() && laterNanos < MAX_OVERWRITE_AGE.toNanos();
    }

    private boolean matchesOlderRecord() throws IOException {
        boolean[] found = new boolean[1];
        IndexFile.walk(local.idx, 0, idxEnd / IndexRow.BYTES, (_, rowKey, rowEntry) -> {
            if (rowKey == keyBits && rowEntry != entry && IndexEntry.bodyBytes(rowEntry) > 0)
                found[0] |= matches(storedChecksum(rowEntry));
        });
        return found[0];
    }

    private boolean read(ByteBuffer target, long from) throws IOException {
        try {
            RecordReader.readFully(local.dat, local.datPath, target, from, from);
            return true;
        } catch (CorruptRecordException | DeviceErrorException e) {
            return false;
        }
    }
}
