package dev.kelpfs.filesystem.encryption;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.object.ObjectError;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A range of an object that was encrypted as one stream: the whole object or one of its parts. Immutable.
 *
 * @param start the offset of the first byte in the object
 * @param end the offset just past the last byte
 * @param iv the stream's IV
 * @param offset the offset of the first byte in the stream
 * @param key the segment's own key, if any; used for parts that SeaweedFS encrypted with a KMS
 */
record Segment(long start, long end, byte[] iv, long offset, Optional<KeyRecord> key) {
    /** The attribute that holds, for each part, its end offset in the object (8 bytes) and its IV (16 bytes). */
    static final String PARTS = "Kelp-Encrypted-Parts";

    private static final int BYTES = Long.BYTES + Aes.BLOCK_BYTES;

    Segment(long start, long end, byte[] iv, long offset) {
        this(start, end, iv, offset, Optional.empty());
    }

    /**
     * Returns an object's segments in order.
     *
     * @param iv the IV of the whole object; empty if it has several
     */
    static List<Segment> of(Entry object, byte[] iv) {
        ByteString parts = object.getExtendedOrDefault(PARTS, ByteString.EMPTY);
        if (!parts.isEmpty()) return parse(parts);
        List<FileChunk> chunks = object.getChunksList();
        if (!chunks.isEmpty()
                && chunks.stream().noneMatch(chunk -> chunk.getSseMetadata().isEmpty())) return ofChunks(chunks);
        if (iv.length == Aes.BLOCK_BYTES) return List.of(new Segment(0, Long.MAX_VALUE, iv, 0));
        throw ObjectError.NOT_IMPLEMENTED.failure(
                "the object was encrypted in parts by another gateway and has too many chunks for this"
                        + " gateway to read");
    }

    private static List<Segment> ofChunks(List<FileChunk> chunks) {
        List<Segment> segments = new ArrayList<>();
        for (FileChunk chunk : chunks.stream()
                .sorted(Comparator.comparingLong(FileChunk::getOffset))
                .toList()) {
            segments.add(ofChunk(chunk));
        }
        return segments;
    }

    /** Returns a segment that contains one chunk of an object. */
    static Segment ofChunk(Entry object, FileChunk chunk) {
        if (!chunk.getSseMetadata().isEmpty()) return ofChunk(chunk);
        return of(object, EncryptionAttributes.iv(object)).stream()
                .filter(segment -> segment.end > chunk.getOffset())
                .findFirst()
                .orElseThrow(() -> ObjectError.NOT_IMPLEMENTED.failure(
                        "no key is known for the data at offset " + chunk.getOffset()));
    }

    private static Segment ofChunk(FileChunk chunk) {
        KeyRecord key = KeyRecord.parse(chunk.getSseMetadata());
        return new Segment(
                chunk.getOffset(),
                chunk.getOffset() + chunk.getSize(),
                key.bytes("iv"),
                key.offset(),
                Optional.of(key).filter(KeyRecord::isWrapped));
    }

    private static List<Segment> parse(ByteString parts) {
        List<Segment> segments = new ArrayList<>();
        ByteBuffer bytes = parts.asReadOnlyByteBuffer();
        long start = 0;
        while (bytes.remaining() >= BYTES) {
            long end = bytes.getLong();
            byte[] iv = new byte[Aes.BLOCK_BYTES];
            bytes.get(iv);
            segments.add(new Segment(start, end, iv, 0));
            start = end;
        }
        return segments;
    }

    /** Encodes segments as the value of the {@link #PARTS} attribute. */
    static ByteString toAttribute(List<Segment> segments) {
        ByteBuffer bytes = ByteBuffer.allocate(segments.size() * BYTES);
        segments.forEach(segment -> bytes.putLong(segment.end).put(segment.iv));
        return ByteString.copyFrom(bytes.flip());
    }
}
