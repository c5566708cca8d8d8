package dev.kelpfs.client;

import dev.kelpfs.core.FileId;

/**
 * A file that a volume server has acknowledged.
 *
 * @param bytes the content length
 * @param etag the checksum of the stored bytes as 8 hex digits; for a chunked file, that of the manifest
 * @param url the file's location, as {@code host:port/id}
 * @param chunks the number of chunks, or 0 if the content is stored directly under the id
 */
public record StoredFile(FileId id, long bytes, String etag, String url, int chunks) {}
