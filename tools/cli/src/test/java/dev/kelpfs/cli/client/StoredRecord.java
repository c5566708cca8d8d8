package dev.kelpfs.cli.client;

import dev.kelpfs.core.FileId;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.NeedleFlags;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * A record in one replica, located by its index row.
 *
 * @param bytes the record as it was when it was located
 */
public record StoredRecord(String volume, Path dat, long offset, ByteBuffer bytes) {
    private static final int SHARD_BLOCK_BYTES = 1 << 20;
    private static final int DATA_SHARDS = 2;

    /** A bit in each field. The fields between the flags and the checksum require a record that has all of them. */
    public enum Field {
        COOKIE,
        KEY,
        SIZE,
        DATA_SIZE,
        DATA,
        GZIP_FLAG,
        MANIFEST_FLAG,
        PAIRS_FLAG,
        NAME_LENGTH,
        NAME,
        MIME_LENGTH,
        MIME,
        LAST_MODIFIED,
        TTL,
        PAIRS_LENGTH,
        PAIRS,
        CHECKSUM,
        APPEND_TIME,
        PADDING
    }

    /** Returns a file's record in every replica, in the order of the directories. */
    public static List<StoredRecord> find(List<Path> directories, FileId id) throws IOException {
        List<StoredRecord> found = new ArrayList<>();
        for (Path directory : directories) {
            for (Path idx : BitFlip.files(directory, id.volume().toString(), "idx")) {
                ByteBuffer rows = ByteBuffer.wrap(Files.readAllBytes(idx));
                int row = rows.limit() - IndexRow.BYTES;
                while (IndexRow.keyBits(rows, row) != id.key().bits()) row -= IndexRow.BYTES;
                long entry = IndexRow.entry(rows, row);
                Path dat = Path.of(idx.toString().replaceAll("idx$", "dat"));
                ByteBuffer bytes = ByteBuffer.allocate((int) RecordVersion.V3.recordBytes(IndexEntry.bodyBytes(entry)));
                try (FileChannel channel = FileChannel.open(dat)) {
                    channel.read(bytes, IndexEntry.offset(entry));
                }
                found.add(new StoredRecord(id.volume().toString(), dat, IndexEntry.offset(entry), bytes));
            }
        }
        return found;
    }

    /** Returns whether the gzip flag is set. */
    public boolean isGzip() {
        return (bytes.get(position(Field.GZIP_FLAG)) & NeedleFlags.COMPRESSED) != 0;
    }

    /** Removes the metadata checksum, as if SeaweedFS had written the record. */
    public void clearPadding() throws IOException {
        int at = position(Field.PADDING);
        try (FileChannel channel = FileChannel.open(dat, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(bytes.limit() - at), offset + at);
        }
    }

    /** Returns the flip in the data file or, once the volume has been encoded with {@link BitFlip#RATIO}, in a shard. */
    public BitFlip flip(Field field, List<Path> directories) throws IOException {
        int mask = switch (field) {
            case MANIFEST_FLAG -> NeedleFlags.MANIFEST;
            case PAIRS_FLAG -> NeedleFlags.PAIRS;
            default -> 1;
        };
        long at = offset + position(field);
        byte original = bytes.get(position(field));
        if (Files.exists(dat)) return new BitFlip(dat, at, original, mask);
        long block = at / SHARD_BLOCK_BYTES;
        List<Path> shards = new ArrayList<>();
        for (Path directory : directories) shards.addAll(BitFlip.files(directory, volume, "ec0" + block % DATA_SHARDS));
        return new BitFlip(
                shards.getFirst(), block / DATA_SHARDS * SHARD_BLOCK_BYTES + at % SHARD_BLOCK_BYTES, original, mask);
    }

    private int position(Field field) {
        int flags = NeedleRecord.DATA_AT + bytes.getInt(NeedleHeader.BYTES);
        int tail = NeedleHeader.BYTES + NeedleHeader.bodyBytes(bytes, 0);
        return switch (field) {
            case COOKIE -> 3;
            case KEY -> 11;
            case SIZE -> 15;
            case DATA_SIZE -> 19;
            case DATA -> flags - 1;
            case GZIP_FLAG, MANIFEST_FLAG, PAIRS_FLAG -> flags;
            case NAME_LENGTH -> flags + 1;
            case NAME -> flags + 2;
            case MIME_LENGTH -> after(Field.NAME_LENGTH);
            case MIME -> after(Field.NAME_LENGTH) + 1;
            case LAST_MODIFIED -> after(Field.MIME_LENGTH) + 4;
            case TTL -> after(Field.MIME_LENGTH) + 6;
            case PAIRS_LENGTH -> after(Field.MIME_LENGTH) + 8;
            case PAIRS -> tail - 3;
            case CHECKSUM -> tail;
            case APPEND_TIME -> tail + 11;
            case PADDING -> tail + RecordVersion.V3.tailBytes();
        };
    }

    private int after(Field length) {
        return position(length) + 1 + bytes.get(position(length));
    }
}
