package dev.kelpfs.core;

import dev.kelpfs.core.ChunkManifest.Chunk;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/** Streaming parser for chunk manifests. JSON field names are case-insensitive, and unknown fields are skipped. */
public final class ManifestReader {
    /** Maximum manifest size in bytes. */
    public static final int MAX_BYTES = 16 << 20;

    /** Maximum number of chunks per manifest; larger files need nested manifests. */
    public static final int MAX_CHUNKS = 200_000;

    /** Memory footprint of one chunk, excluding its id string. */
    private static final int CHUNK_BYTES = 96;

    /**
     * Maximum length of a JSON string. No valid name or file id is longer, and the parser buffers each string in
     * memory.
     */
    private static final int MAX_TEXT = 64 << 10;

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxStringLength(MAX_TEXT).build())
            .build();

    private ManifestReader() {}

    /**
     * Reads a manifest.
     *
     * @param memory called with each chunk's memory footprint before the chunk is retained; may throw to abort
     * @throws ChunkManifest.MalformedException if the data is not a manifest
     * @throws ChunkManifest.TooLargeException if it exceeds {@link #MAX_BYTES} or {@link #MAX_CHUNKS}
     */
    public static ChunkManifest read(InputStream json, LongConsumer memory) throws IOException {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), new BoundedStream(json))) {
            return manifest(parser, memory);
        } catch (JacksonIOException e) {
            throw e.getCause();
        } catch (JacksonException e) {
            throw new ChunkManifest.MalformedException("the manifest is not valid JSON: " + e.getOriginalMessage());
        }
    }

    /** A size-limited stream that rejects an oversized manifest without reading all of it. */
    private static final class BoundedStream extends BulkFilterStream {
        private int bytes;

        BoundedStream(InputStream json) {
            super(json);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int bytesRead = in.read(target, offset, length);
            if (bytesRead > 0) count(bytesRead);
            return bytesRead;
        }

        private void count(int more) throws ChunkManifest.TooLargeException {
            bytes += more;
            if (bytes > MAX_BYTES) throw new ChunkManifest.TooLargeException(MAX_BYTES + " bytes");
        }
    }

    private static ChunkManifest manifest(JsonParser parser, LongConsumer memory) throws IOException {
        if (parser.nextToken() != JsonToken.START_OBJECT)
            throw new ChunkManifest.MalformedException("the manifest is not a JSON object");
        String name = "";
        String mime = "";
        long sizeBytes = 0;
        List<Chunk> chunks = List.of();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String member = parser.currentName().toLowerCase(Locale.ROOT);
            JsonToken value = parser.nextToken();
            switch (member) {
                case "name" -> name = text(parser, value);
                case "mime" -> mime = text(parser, value);
                case "size" -> sizeBytes = number(parser, value);
                case "chunks" -> chunks = chunks(parser, value, memory);
                default -> parser.skipChildren();
            }
        }
        if (parser.nextToken() != null) throw new ChunkManifest.MalformedException("trailing data after the manifest");
        ChunkManifest manifest = new ChunkManifest(name, mime, sizeBytes, chunks);
        try {
            manifest.bytes();
        } catch (ArithmeticException e) {
            throw new ChunkManifest.MalformedException("the total size of the manifest's chunks overflows");
        }
        return manifest;
    }

    private static List<Chunk> chunks(JsonParser parser, JsonToken value, LongConsumer memory) throws IOException {
        if (value == JsonToken.VALUE_NULL) return List.of();
        if (value != JsonToken.START_ARRAY)
            throw new ChunkManifest.MalformedException("manifest field chunks is not an array");
        List<Chunk> chunks = new ArrayList<>();
        while (parser.nextToken() == JsonToken.START_OBJECT) {
            if (chunks.size() == MAX_CHUNKS) throw new ChunkManifest.TooLargeException(MAX_CHUNKS + " chunks");
            Chunk chunk = chunk(parser);
            memory.accept(CHUNK_BYTES + chunk.fileId().length());
            chunks.add(chunk);
        }
        if (parser.currentToken() != JsonToken.END_ARRAY)
            throw new ChunkManifest.MalformedException("a manifest chunk is not a JSON object");
        return chunks;
    }

    private static Chunk chunk(JsonParser parser) throws ChunkManifest.MalformedException {
        String fileId = "";
        long offset = 0;
        long bytes = 0;
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String member = parser.currentName().toLowerCase(Locale.ROOT);
            JsonToken value = parser.nextToken();
            switch (member) {
                case "fid" -> fileId = text(parser, value);
                case "offset" -> offset = number(parser, value);
                case "size" -> bytes = number(parser, value);
                default -> parser.skipChildren();
            }
        }
        return new Chunk(fileId, offset, bytes);
    }

    private static String text(JsonParser parser, JsonToken value) throws ChunkManifest.MalformedException {
        if (value == JsonToken.VALUE_NULL) return "";
        if (value == JsonToken.VALUE_STRING) return parser.getString();
        throw new ChunkManifest.MalformedException("manifest field " + parser.currentName() + " is not a string");
    }

    private static long number(JsonParser parser, JsonToken value) throws ChunkManifest.MalformedException {
        if (value == JsonToken.VALUE_NULL) return 0;
        if (value == JsonToken.VALUE_NUMBER_INT) {
            long number = parser.getLongValue();
            if (number >= 0) return number;
        }
        throw new ChunkManifest.MalformedException(
                "manifest field " + parser.currentName() + " is not a valid length or offset");
    }
}
