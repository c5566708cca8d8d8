package dev.kelpfs.client;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.OptionalLong;

/**
 * The content of a file that is open for reading. It must be closed even if it was not fully consumed. If the server
 * fails mid-read, the remainder is fetched from another replica; the read fails only if no other replica is available.
 *
 * @param info the file's metadata
 * @param offset the offset in the file at which the body starts
 * @param bytes the body length, if the server sent it
 * @param body the data; not thread-safe
 */
public record FileContent(FileInfo info, long offset, OptionalLong bytes, InputStream body) implements Closeable {
    /** Returns the content type, or the empty string if the server sent none. */
    public String mime() {
        return info.mime();
    }

    /** Returns the checksum of the stored bytes as 8 hex digits, or the empty string if the server sent none. */
    public String etag() {
        return info.etag();
    }

    /** Reads the entire body into memory and closes it. */
    public byte[] readAll() throws IOException {
        try (InputStream in = body) {
            return in.readAllBytes();
        }
    }

    /**
     * Copies the entire body to {@code to}, then closes the body but not {@code to}.
     *
     * @return the number of bytes copied
     */
    public long copyTo(OutputStream to) throws IOException {
        try (InputStream in = body) {
            return in.transferTo(to);
        }
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
