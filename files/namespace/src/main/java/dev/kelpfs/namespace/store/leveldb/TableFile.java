package dev.kelpfs.namespace.store.leveldb;

import com.google.protobuf.CodedInputStream;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.compression.DecompressionException;
import io.netty.handler.codec.compression.Snappy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A sorted table file.
 *
 * <pre>
 * file      blocks, footer
 * footer    metaindex handle (unused here), index handle, zero padding to byte 40, 0xdb4775248b80fb57 u64
 * handle    offset varint, size varint
 * block     content, kind u8 (0 plain, 1 Snappy), checksum u32 of both; the size is that of the stored content
 * content   entries, restart offsets u32, their count u32
 * entry     shared key length varint, unshared key length varint, value length varint, unshared key bytes, value
 * index     a block whose values are block handles
 * </pre>
 * Numbers are little-endian. Source: https://github.com/google/leveldb/blob/main/doc/table_format.md
 */
final class TableFile implements AutoCloseable {
    private static final int FOOTER = 48;
    private static final long MAGIC = 0xdb4775248b80fb57L;
    private static final int TRAILER = 5;
    private static final int MAX_BLOCK_BYTES = 1 << 30;
    private static final int PLAIN = 0;
    private static final int SNAPPY = 1;

    private final DiskFile file;

    private TableFile(DiskFile file) {
        this.file = file;
    }

    /** Receives a block entry. */
    private interface Entries {
        void add(byte[] key, byte[] value) throws IOException;
    }

    /** Receives a row. The value is empty for a deletion. */
    interface Rows {
        void add(RowKey key, byte[] value) throws IOException;
    }

    /**
     * Reads all rows in order.
     *
     * @throws IOException if the file is corrupt; the message identifies it
     */
    static void read(Path path, Disk disk, Rows rows) throws IOException {
        try (TableFile table = new TableFile(disk.open(path, Disk.Open.READ))) {
            table.readAll(rows);
        } catch (IOException e) {
            throw new IOException("cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    private void readAll(Rows rows) throws IOException {
        byte[] footer = bytes(Math.max(0, file.size() - FOOTER), FOOTER);
        if (ByteBuffer.wrap(footer).order(ByteOrder.LITTLE_ENDIAN).getLong(FOOTER - Long.BYTES) != MAGIC) {
            throw new IOException("not a LevelDB table");
        }
        CodedInputStream handles = CodedInputStream.newInstance(footer);
        handles.readRawVarint64();
        handles.readRawVarint64();
        entries(
                block(handles),
                (last, handle) -> entries(
                        block(CodedInputStream.newInstance(handle)),
                        (key, value) -> rows.add(RowKey.decode(key), value)));
    }

    private byte[] bytes(long from, int length) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(length);
        if (!file.fill(target, from)) throw new IOException("file ends before byte " + (from + length));
        return target.array();
    }

    private byte[] block(CodedInputStream handle) throws IOException {
        long offset = handle.readRawVarint64();
        long size = handle.readRawVarint64();
        if (size < 0 || size > MAX_BLOCK_BYTES)
            throw new IOException("invalid block size: " + Long.toUnsignedString(size) + " bytes");
        byte[] stored = bytes(offset, (int) size + TRAILER);
        int sum = ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN).getInt(stored.length - Integer.BYTES);
        if (sum != CheckedBytes.checksum(stored, 0, stored.length - Integer.BYTES)) {
            throw new IOException("checksum mismatch in the block at byte " + offset);
        }
        byte[] content = Arrays.copyOf(stored, (int) size);
        return switch (stored[(int) size]) {
            case PLAIN -> content;
            case SNAPPY -> decompress(content);
            default -> throw new IOException("unknown compression type " + stored[(int) size]);
        };
    }

    private static byte[] decompress(byte[] content) throws IOException {
        ByteBuf plain = Unpooled.buffer(content.length * 2);
        try {
            new Snappy().decode(Unpooled.wrappedBuffer(content), plain);
            return Arrays.copyOf(plain.array(), plain.readableBytes());
        } catch (DecompressionException e) {
            throw new IOException("cannot decompress a block: " + e.getMessage(), e);
        }
    }

    private static void entries(byte[] block, Entries entries) throws IOException {
        int offsets = block.length < Integer.BYTES
                ? -1
                : ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN).getInt(block.length - Integer.BYTES);
        long end = block.length - Integer.BYTES * (offsets + 1L);
        if (offsets < 0 || end < 0)
            throw new IOException("invalid block: " + block.length + " bytes with " + offsets + " restart offsets");
        CodedInputStream in = CodedInputStream.newInstance(block, 0, (int) end);
        byte[] key = {};
        while (!in.isAtEnd()) {
            int shared = in.readRawVarint32();
            int unshared = in.readRawVarint32();
            int length = in.readRawVarint32();
            if (shared < 0 || shared > key.length)
                throw new IOException(
                        "invalid key: shares " + shared + " bytes with a previous key of " + key.length + " bytes");
            byte[] rest = in.readRawBytes(unshared);
            key = Arrays.copyOf(key, shared + unshared);
            System.arraycopy(rest, 0, key, shared, unshared);
            entries.add(key, in.readRawBytes(length));
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
