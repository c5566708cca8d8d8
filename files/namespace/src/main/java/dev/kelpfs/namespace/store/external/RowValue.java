package dev.kelpfs.namespace.store.external;

import dev.kelpfs.entry.EntryCodec;
import dev.kelpfs.wire.filer.Entry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The value of an entry's row: the serialized entry without its name, gzipped if it has many chunks. Source:
 * docs/protocol/filer.md, Stored entries.
 */
final class RowValue {
    /** Entries with more chunks than this are compressed if that saves at least 10%. */
    private static final int MAX_UNCOMPRESSED_CHUNKS = 50;

    private static final int GZIP_1 = 0x1f;
    private static final int GZIP_2 = 0x8b;

    private RowValue() {}

    static byte[] encode(Entry entry) throws IOException {
        byte[] plain = EntryCodec.encode(entry);
        if (entry.getChunksCount() <= MAX_UNCOMPRESSED_CHUNKS) return plain;
        ByteArrayOutputStream compressed = new ByteArrayOutputStream(plain.length);
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(plain);
        }
        return compressed.size() <= plain.length - plain.length / 10 ? compressed.toByteArray() : plain;
    }

    /**
     * Decodes a row value.
     *
     * @throws IOException if the bytes are corrupt
     */
    static Entry decode(String name, byte[] value) throws IOException {
        // No serialized entry starts with the gzip magic, since 0x1f is not a valid first field tag.
        if (value.length < 2 || (value[0] & 0xff) != GZIP_1 || (value[1] & 0xff) != GZIP_2)
            return EntryCodec.decode(name, value);
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(value))) {
            return EntryCodec.decode(name, in.readAllBytes());
        }
    }
}
