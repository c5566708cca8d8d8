package dev.kelpfs.storage.repair;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.storage.files.ReadOnlyDat;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A record that a {@link VolumeScan} has reached but not yet read. Valid while the scan is open. */
public final class ScannedRecord {
    private static final int PIECE_BYTES = 1 << 20;

    private final ReadOnlyDat dat;
    private final Path path;
    private final long keyBits;
    private final long entry;
    private final boolean live;

    ScannedRecord(ReadOnlyDat dat, Path path, long keyBits, long entry, boolean live) {
        this.dat = dat;
        this.path = path;
        this.keyBits = keyBits;
        this.entry = entry;
        this.live = live;
    }

    /** Receives a record's data in pieces. Each piece is valid only during the call. */
    @FunctionalInterface
    public interface DataSink {
        void accept(ByteBuffer piece) throws IOException;
    }

    public NeedleKey key() {
        return new NeedleKey(keyBits);
    }

    /** Returns false if the needle was deleted or overwritten. */
    public boolean isLive() {
        return live;
    }

    /** Returns the record's start offset in the data file. */
    public long offset() {
        return IndexEntry.offset(entry);
    }

    /** Returns the record's end offset. */
    public long end() {
        return offset() + dat.version().recordBytes(bodyBytes());
    }

    /** Returns whether the record has no data, in which case it has only a key and a cookie. */
    public boolean isEmpty() {
        return bodyBytes() == 0;
    }

    private int bodyBytes() {
        return IndexEntry.bodyBytes(entry);
    }

    /**
     * Reads the record's metadata without verifying the checksum.
     *
     * @throws CorruptRecordException if the record does not match its index row
     */
    public NeedleMetadata metadata() throws IOException {
        if (isEmpty()) return verify();
        return RecordReader.metadata(dat.file(), path, dat.version(), offset(), keyBits, bodyBytes());
    }

    /**
     * Reads the whole record, verifies its checksum and returns its metadata.
     *
     * @throws CorruptRecordException if the record does not match its index row or fails its checksum
     */
    public NeedleMetadata verify() throws IOException {
        return RecordReader.verify(dat.file(), path, dat.version(), offset(), keyBits, bodyBytes());
    }

    /**
     * Reads the data as stored, without verifying the checksum.
     *
     * @param dataBytes the data length, from {@link NeedleMetadata#dataBytes()}
     */
    public void readData(int dataBytes, DataSink sink) throws IOException {
        ByteBuffer piece = ByteBuffer.allocate(Math.min(PIECE_BYTES, dataBytes));
        RecordVersion version = dat.version();
        long start = offset() + RecordReader.headBytes(version);
        for (long at = 0; at < dataBytes; at += piece.limit()) {
            piece.clear().limit((int) Math.min(piece.capacity(), dataBytes - at));
            RecordReader.readFully(dat.file(), path, piece, start + at, offset());
            sink.accept(piece.flip());
        }
    }
}
