package dev.kelpfs.chunks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Md5;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SSEType;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Computes a file's size and ETag from its entry. Stateless.
 *
 * <p>Source: docs/protocol/chunks.md, File size and ETag.
 */
public final class EntryContent {
    private EntryContent() {}

    /**
     * Returns the file size: the size attribute, unless a chunk extends beyond it or the remote copy is newer and
     * larger.
     */
    public static long size(Entry entry) {
        long size = Math.max(entry.getAttributes().getFileSize(), extent(entry.getChunksList()));
        boolean remoteIsNewer = entry.hasRemoteEntry()
                && entry.getRemoteEntry().getRemoteMtime()
                        > entry.getAttributes().getMtime();
        return remoteIsNewer ? Math.max(size, entry.getRemoteEntry().getRemoteSize()) : size;
    }

    /** Like {@link #size}, but also covers inline content that is longer than the size attribute. */
    public static long storedSize(Entry entry) {
        return Math.max(size(entry), entry.getContent().size());
    }

    /** Returns whether the content exists only in remote storage, and so must be fetched before a partial update. */
    public static boolean isRemoteOnly(Entry entry) {
        return entry.getChunksCount() == 0
                && entry.getContent().isEmpty()
                && entry.getRemoteEntry().getRemoteSize() > 0;
    }

    /**
     * Returns whether the content was encrypted by an S3 gateway, in which case its stored bytes are not its content. An entry that does not come from the file API needs {@link #withSseTypes} first.
     */
    public static boolean isEncryptedByGateway(Entry entry) {
        return hasTypedChunk(entry) || isEncryptedInline(entry);
    }

    private static boolean hasTypedChunk(Entry entry) {
        return entry.getChunksList().stream().anyMatch(chunk -> chunk.getSseTypeValue() != 0);
    }

    /** Returns whether the entry itself holds content that an S3 gateway has encrypted. */
    public static boolean isEncryptedInline(Entry entry) {
        return !entry.getContent().isEmpty() && ContentAttributes.encryption(entry) != SSEType.NONE;
    }

    /**
     * Returns a stored entry whose chunks and attributes agree on its encryption. Older gateways recorded it only in the attributes, and older file protocols kept those attributes when they stored plain content. An entry that could be either is marked with {@link WriteAttributes#UNCERTAIN_KEY}.
     *
     * <p>Source: docs/design/buckets.md, Encryption.
     */
    public static Entry withSseTypes(Entry stored) {
        SSEType type = ContentAttributes.encryption(stored);
        boolean isEmpty = stored.getChunksCount() == 0 && stored.getContent().isEmpty();
        if (type == SSEType.NONE || isEmpty || hasTypedChunk(stored)) return stored;
        // The types that a recent gateway always writes can only be out of sight in a manifest.
        boolean lacksTypes = ContentAttributes.hasRecentKey(stored)
                && stored.getContent().isEmpty()
                && stored.getChunksList().stream().noneMatch(FileChunk::getIsChunkManifest);
        boolean isIdentified = ContentAttributes.identifiesContent(stored);
        Entry.Builder shown = stored.toBuilder();
        if (lacksTypes && !isIdentified)
            return ContentAttributes.withoutEncryption(shown).build();
        if (lacksTypes || !isIdentified)
            shown.putExtended(WriteAttributes.UNCERTAIN_KEY, ByteString.copyFromUtf8("true"));
        if (stored.getContent().isEmpty()) shown.getChunksBuilderList().forEach(chunk -> chunk.setSseType(type));
        return shown.build();
    }

    /** Returns whether the content is encrypted with a customer's key (SSE-C), which only S3 requests can supply. */
    public static boolean needsCustomerKey(Entry entry) {
        return entry.getChunksList().stream().anyMatch(chunk -> chunk.getSseType() == SSEType.SSE_C)
                || (isEncryptedInline(entry) && ContentAttributes.encryption(entry) == SSEType.SSE_C);
    }

    /** Returns the end offset of the last chunk, or 0 if there are no chunks. */
    public static long extent(List<FileChunk> chunks) {
        long end = 0;
        for (FileChunk chunk : chunks) end = Math.max(end, VisibleChunks.endOf(chunk));
        return end;
    }

    /** Returns the unquoted ETag, which looks like an MD5 only if it is one, or empty if the only chunk has an invalid digest. */
    public static Optional<String> etag(Entry entry) {
        List<FileChunk> chunks = entry.getChunksList();
        if (chunks.isEmpty() && entry.getRemoteEntry().getRemoteSize() > 0) {
            return Optional.of(entry.getRemoteEntry().getRemoteETag());
        }
        ByteString md5 = entry.getAttributes().getMd5();
        if (!md5.isEmpty()) return Optional.of(HexFormat.of().formatHex(md5.toByteArray()));
        boolean isDense = isDense(chunks, size(entry)) || !entry.getContent().isEmpty();
        if (chunks.size() == 1 && isDense && !isCut(chunks.get(0))) {
            byte[] digest = digest(chunks.get(0));
            return digest.length == 0
                    ? Optional.empty()
                    : Optional.of(HexFormat.of().formatHex(digest));
        }
        var combined = Md5.start();
        for (FileChunk chunk : chunks) {
            byte[] digest = digest(chunk);
            // Encrypted chunks have no digest. Hash their ids instead, or different content would get the same ETag.
            combined.update(
                    digest.length > 0
                            ? digest
                            : ChunkIds.of(chunk)
                                    .map(id -> id.toString().getBytes(US_ASCII))
                                    .orElse(digest));
            if (!isDense) combined.update(longs(chunk.getOffset(), chunk.getSize(), chunk.getModifiedTsNs()));
        }
        if (!isDense || chunks.stream().anyMatch(EntryContent::isCut)) combined.update(longs(size(entry)));
        return Optional.of(HexFormat.of().formatHex(combined.digest()) + "-" + chunks.size());
    }

    /** Returns whether the chunks follow each other up to the end of the file, so that their digests identify it. */
    private static boolean isDense(List<FileChunk> chunks, long size) {
        long end = 0;
        for (FileChunk chunk : chunks) {
            if (chunk.getOffset() != end) return false;
            end += chunk.getSize();
        }
        return end == size;
    }

    /** Returns whether a chunk may have been truncated, which removes its digest. */
    private static boolean isCut(FileChunk chunk) {
        return chunk.getETag().isEmpty();
    }

    private static byte[] longs(long... values) {
        ByteBuffer bytes = ByteBuffer.allocate(values.length * Long.BYTES);
        bytes.asLongBuffer().put(values);
        return bytes.array();
    }

    /** Returns the digest of a chunk, or an empty array if it is missing or invalid. */
    private static byte[] digest(FileChunk chunk) {
        try {
            return Base64.getDecoder().decode(chunk.getETag());
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** Returns whether a file has server-side encryption, or is a draft that will have it. Its content must not be stored anywhere in the clear. */
    public static boolean isConfidential(Entry entry) {
        return isEncryptedByGateway(withSseTypes(entry)) || entry.containsExtended(WriteAttributes.ENCRYPTION);
    }
}
