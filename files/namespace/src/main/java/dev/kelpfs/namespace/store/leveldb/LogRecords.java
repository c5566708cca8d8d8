package dev.kelpfs.namespace.store.leveldb;

import com.google.protobuf.CodedInputStream;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * Reads the records of an append-only file: a log or the manifest.
 *
 * <pre>
 * file       blocks of 32 KiB; the last one may be shorter
 * block      fragments; a trailer of up to 6 bytes is zero-filled
 * fragment   checksum u32 of everything after the length, content length u16, kind u8, content
 * kind       1 full record, 2 first fragment, 3 middle fragment, 4 last fragment
 * </pre>
 * Numbers are little-endian. Source: https://github.com/google/leveldb/blob/main/doc/log_format.md
 */
final class LogRecords {
    private static final int BLOCK = 32 << 10;
    private static final int LENGTH_OFFSET = 4;
    private static final int KIND_OFFSET = 6;
    private static final int HEADER = 7;
    private static final int MAX_RECORD_BYTES = 1 << 30;
    private static final int FULL = 1;
    private static final int FIRST = 2;
    private static final int LAST = 4;

    /** Receives a record. */
    interface Reader {
        void read(CodedInputStream record) throws IOException;
    }

    private final Reader reader;
    private final ByteArrayOutputStream record = new ByteArrayOutputStream();

    private LogRecords(Reader reader) {
        this.reader = reader;
    }

    /**
     * Reads all records. An incomplete record left by a killed writer is treated as end of file.
     *
     * @throws IOException if the file is corrupt; the message identifies it
     */
    static void read(Path path, Disk disk, Reader reader) throws IOException {
        LogRecords records = new LogRecords(reader);
        ByteBuffer block = ByteBuffer.allocate(BLOCK).order(ByteOrder.LITTLE_ENDIAN);
        try (DiskFile file = disk.open(path, Disk.Open.READ)) {
            for (long at = 0; at < file.size(); at += BLOCK) {
                file.fill(block.clear(), at);
                records.addAll(block.flip());
            }
        } catch (IOException e) {
            throw new IOException("cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    @SuppressWarnings("ByteBufferBackingArray") // the block comes from ByteBuffer.allocate, so its array offset is 0
    private void addAll(ByteBuffer block) throws IOException {
        int at = 0;
        while (at + HEADER <= block.limit()) {
            int length = Short.toUnsignedInt(block.getShort(at + LENGTH_OFFSET));
            int kind = block.get(at + KIND_OFFSET);
            // Preallocated space that was never used.
            if (kind == 0 && length == 0) return;
            // A torn tail left by a killed writer.
            if (at + HEADER + length > block.limit() && block.limit() < BLOCK) return;
            if (at + HEADER + length > block.limit())
                throw new IOException("fragment extends past the end of its block");
            if (block.getInt(at) != CheckedBytes.checksum(block.array(), at + KIND_OFFSET, length + 1))
                throw new IOException("checksum mismatch");
            if (kind == FULL || kind == FIRST) record.reset();
            if (record.size() + length > MAX_RECORD_BYTES)
                throw new IOException("record exceeds " + MAX_RECORD_BYTES + " bytes");
            record.write(block.array(), at + HEADER, length);
            if (kind == FULL || kind == LAST) reader.read(CodedInputStream.newInstance(record.toByteArray()));
            at += HEADER + length;
        }
    }
}
