package dev.kelpfs.storage.volume;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.RecordEncoder;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.repair.EmptyRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A record copied from one replica to another: either a stored file or a deletion. Empty files and deletions both have
 * no body, so empty files carry a mark in their padding (docs/protocol/disk-format.md, Needle record). SeaweedFS does
 * not write this mark, so its bodiless records are treated as deletions.
 */
public final class CopiedRecord {
    private final ByteBuffer bytes;
    private final RecordVersion version;
    private final Path source;

    /**
     * Wraps a record.
     *
     * @param bytes the complete record
     * @param source its origin, used in error messages
     */
    public CopiedRecord(ByteBuffer bytes, RecordVersion version, Path source) {
        this.bytes = bytes;
        this.version = version;
        this.source = source;
    }

    /**
     * Marks a bodiless record as an empty file, rather than a deletion, before it is sent.
     *
     * @param end a buffer that ends with the record's padding
     */
    public static void markAsFile(ByteBuffer end) {
        end.putInt(end.limit() - Integer.BYTES, RecordEncoder.LIVE_EMPTY_MARK);
    }

    /**
     * Applies the change to another replica. Idempotent.
     *
     * @throws CorruptRecordException if the record is corrupt
     * @throws IOException if the volume rejects the change, or on a disk error
     */
    public void applyTo(Volume replica) throws IOException {
        if (bytes.remaining() < version.recordBytes(0) - version.paddingBytes(0)) {
            throw new CorruptRecordException(source, 0, "record is too short: " + bytes.remaining() + " bytes");
        }
        NeedleHeader header = NeedleHeader.decode(bytes, bytes.position());
        if (header.bodyBytes() == 0 && EmptyRecord.of(bytes.slice(), version) != EmptyRecord.LIVE_EMPTY) {
            delete(replica, header.key());
            return;
        }
        RawRecord record = RawRecord.of(bytes, version, header.bodyBytes(), source, 0);
        switch (replica.append(header.key(), record, Durability.PROCESS_DEATH)) {
            case AppendResult.Stored _, AppendResult.Unchanged _ -> {}
            case AppendResult.ReadOnly(var reason) -> throw new IOException(replica + " is read-only: " + reason);
            case AppendResult.VolumeFull(var detail) -> throw new IOException(replica + " is full: " + detail);
            case AppendResult.DiskFull(var detail) -> throw new IOException(detail);
            case AppendResult.Busy _ -> throw new IOException("too many queued writes to " + replica + "; retry later");
            case AppendResult.Unmounted _ -> throw new IOException(replica + " was unmounted concurrently");
            case AppendResult.WrongCookie _ ->
                throw new IllegalStateException("unexpected cookie mismatch for a raw record");
        }
    }

    private static void delete(Volume replica, NeedleKey key) throws IOException {
        switch (replica.delete(key, Optional.empty(), Durability.PROCESS_DEATH)) {
            case DeleteResult.Deleted _, DeleteResult.NotFound _ -> {}
            case DeleteResult.ReadOnly(var reason) -> throw new IOException(replica + " is read-only: " + reason);
            case DeleteResult.DiskFull(var detail) -> throw new IOException(detail);
            case DeleteResult.Busy _ -> throw new IOException("too many queued writes to " + replica + "; retry later");
            case DeleteResult.Unmounted _ -> throw new IOException(replica + " was unmounted concurrently");
            case DeleteResult.WrongCookie _ ->
                throw new IllegalStateException("unexpected cookie mismatch for a deletion without a cookie");
        }
    }
}
