package dev.kelpfs.client;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A file's metadata, as reported by its volume server.
 *
 * @param bytes the total content length, if the server sent it
 * @param mime the content type, or empty if none
 * @param name the stored file name, or empty if none
 * @param etag the checksum of the stored bytes as 8 hex digits, or empty if none
 * @param modified the modification time, if the server sent it
 * @param headers all response headers by lower-case name, including the file's user metadata
 * @param chunked whether the content is stored in chunks
 */
public record FileInfo(
        OptionalLong bytes,
        String mime,
        String name,
        String etag,
        Optional<Instant> modified,
        Map<String, String> headers,
        boolean chunked) {
    public FileInfo {
        headers = Map.copyOf(headers);
    }
}
