package dev.kelpfs.chunks;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.List;

/**
 * Stored content that is not yet referenced by an entry.
 *
 * @param chunks the chunks in file order; none for an empty stream
 * @param inline the entire content if it is to be stored in the entry, in which case there are no chunks
 * @param bytes the content length
 * @param md5 the 16-byte content digest
 */
public record WrittenContent(List<FileChunk> chunks, ByteString inline, long bytes, ByteString md5) {
    /** The content of an empty file, which has no digest. */
    public static final WrittenContent EMPTY = new WrittenContent(List.of(), 0, ByteString.EMPTY);

    public WrittenContent {
        chunks = List.copyOf(chunks);
    }

    public WrittenContent(List<FileChunk> chunks, long bytes, ByteString md5) {
        this(chunks, ByteString.EMPTY, bytes, md5);
    }
}
