package dev.kelpfs.core;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A chunk manifest, a small JSON file that represents a large file by listing its chunks:
 * {@code {"name","mime","size","chunks":[{"fid","offset","size"}]}}.
 *
 * <p>Source: docs/protocol/volume-server.md, Chunk manifests.
 *
 * @param name the file name, or empty if none
 * @param mime the file's media type, or empty if none
 * @param sizeBytes the file length, as recorded by the uploader
 * @param chunks the chunks, sorted by offset
 */
public record ChunkManifest(String name, String mime, long sizeBytes, List<Chunk> chunks) {
    /**
     * One chunk of the file.
     *
     * @param fileId the chunk's file id as text; not validated when a manifest is parsed
     * @param offset the chunk's offset in the file
     * @param bytes the chunk's length
     */
    public record Chunk(String fileId, long offset, long bytes) {
        public static Chunk of(FileId id, long offset, long bytes) {
            return new Chunk(id.toString(), offset, bytes);
        }

        /** Returns the chunk's file id, or empty if it is malformed. */
        public Optional<FileId> id() {
            try {
                return Optional.of(FileId.parse(fileId));
            } catch (IllegalArgumentException e) {
                return Optional.empty();
            }
        }
    }

    public ChunkManifest {
        chunks = chunks.stream().sorted(Comparator.comparingLong(Chunk::offset)).toList();
    }

    /** Creates the manifest for a new file, whose length is the sum of its chunk lengths. */
    public static ChunkManifest of(String name, String mime, List<Chunk> chunks) {
        return new ChunkManifest(
                name, mime, chunks.stream().mapToLong(Chunk::bytes).sum(), chunks);
    }

    /**
     * Returns the file length, computed as the sum of the chunk lengths.
     *
     * @throws ArithmeticException on overflow; never for a manifest returned by {@link ManifestReader}
     */
    public long bytes() {
        long bytes = 0;
        for (Chunk chunk : chunks) bytes = Math.addExact(bytes, chunk.bytes);
        return bytes;
    }

    /** Serializes the manifest as UTF-8 JSON for storage. */
    public byte[] json() {
        List<String> items = chunks.stream()
                .map(chunk -> new JsonObject()
                        .put("fid", chunk.fileId)
                        .put("offset", chunk.offset)
                        .put("size", chunk.bytes)
                        .toString())
                .toList();
        return new JsonObject()
                .putIfPresent("name", name)
                .putIfPresent("mime", mime)
                .put("size", sizeBytes)
                .raw("chunks", JsonText.array(items))
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Thrown when data is not a valid chunk manifest. */
    public static final class MalformedException extends IOException {
        private static final long serialVersionUID = 1L;

        MalformedException(String reason) {
            super(reason);
        }
    }

    /** Thrown when a chunk manifest exceeds the reader's limits. */
    public static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLargeException(String limit) {
            super("the chunk manifest has more than " + limit
                    + "; split it into several manifests and list those in a parent manifest");
        }
    }
}
