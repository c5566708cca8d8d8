package dev.kelpfs.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;

/** A single-file multipart form, as sent by SeaweedFS clients. */
final class MultipartBody {
    /** The part boundary. It is derived from 128 random bits, so that it cannot occur in the content by accident. */
    private final String boundary;

    MultipartBody(long high, long low) {
        boundary = "kelp-" + Long.toHexString(high) + Long.toHexString(low);
    }

    String contentType() {
        return "multipart/form-data; boundary=" + boundary;
    }

    /**
     * Returns the complete form. Its length is known, so the server can reject an oversized upload before reading it.
     */
    BodyPublisher of(String name, String mime, boolean gzipped, Content.Repeatable content) {
        StringBuilder head = new StringBuilder("--")
                .append(boundary)
                .append("\r\nContent-Disposition: form-data; name=\"file\"; filename=\"")
                .append(escaped(name))
                .append("\"\r\n");
        if (!mime.isEmpty()) head.append("Content-Type: ").append(oneLine(mime)).append("\r\n");
        if (gzipped) head.append("Content-Encoding: gzip\r\n");
        head.append("\r\n");
        return BodyPublishers.concat(
                BodyPublishers.ofString(head.toString(), StandardCharsets.UTF_8),
                publisher(content),
                BodyPublishers.ofString("\r\n--" + boundary + "--\r\n", StandardCharsets.UTF_8));
    }

    private static BodyPublisher publisher(Content.Repeatable content) {
        if (content.bytes() == 0) return BodyPublishers.noBody();
        if (content instanceof Content.InMemory memory) {
            return BodyPublishers.fromPublisher(new ArrayPublisher(memory.array()), memory.bytes());
        }
        return BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> open(content)), content.bytes());
    }

    private static InputStream open(Content.Repeatable content) {
        try {
            return content.open(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String escaped(String name) {
        return oneLine(name).replace("\\", "\\\\").replace("\"", "\\\"");
    }

    private static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }
}
