package dev.kelpfs.master.http;

import dev.kelpfs.core.BulkInputStream;
import dev.kelpfs.core.tls.LazyHttpClient;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.http.BodyReader;
import dev.kelpfs.http.RequestBodyException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Streams files to volume servers as they are received, without buffering them in memory. The closing multipart
 * boundary is sent only after the whole file has been received, so a volume server never stores a partial file.
 * Thread-safe.
 */
public final class UploadForwarder implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(30);
    private static final int SUCCESS_END = 300;

    private final RandomGenerator random;
    private final PeerHttpSettings outgoing;
    /** Created lazily, because most masters never receive an upload. */
    private final LazyHttpClient http;

    /**
     * Creates a forwarder.
     *
     * @param random must be thread-safe
     * @param outgoing the settings for connections to volume servers
     */
    public UploadForwarder(Executor threads, RandomGenerator random, PeerHttpSettings outgoing) {
        this.outgoing = outgoing;
        this.http = new LazyHttpClient(
                () -> outgoing.client().connectTimeout(CONNECT_TIMEOUT).executor(threads));
        this.random = random;
    }

    /**
     * A volume server's response to a successful upload.
     *
     * @param bytes the uncompressed content length
     */
    record Stored(long bytes, String eTag) {}

    /**
     * Sends a file to a volume server.
     *
     * @param target {@code host:port/fid}, with an optional query
     * @param pairs headers to store with the file
     * @throws RequestBodyException if the file was truncated or exceeds {@code maxBytes}
     * @throws IOException if the server was unreachable or did not store the file; the message gives the reason
     */
    Stored send(SubmittedFile file, String target, String token, Map<String, String> pairs, long maxBytes)
            throws IOException, InterruptedException {
        String boundary = "kelp-" + Long.toHexString(random.nextLong()) + Long.toHexString(random.nextLong());
        Content content = new Content(file.content(), maxBytes);
        byte[] head = head(file, boundary);
        byte[] tail = ("\r\n--" + boundary + "--\r\n").getBytes(StandardCharsets.US_ASCII);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(outgoing.scheme() + target))
                .timeout(UPLOAD_TIMEOUT)
                .header("Content-Type", "multipart/form-data; boundary=" + boundary)
                .POST(BodyPublishers.ofInputStream(() -> new SequenceInputStream(Collections.enumeration(
                        List.of(new ByteArrayInputStream(head), content, new ByteArrayInputStream(tail))))));
        if (!token.isEmpty()) request.header("Authorization", "Bearer " + token);
        pairs.forEach(request::header);
        HttpResponse<byte[]> response;
        try {
            response = http.get().send(request.build(), BodyHandlers.ofByteArray());
        } catch (IOException e) {
            IOException reason = content.failure;
            if (reason != null) throw reason;
            throw new IOException("upload to " + target + ": " + e, e);
        }
        IOException failure = content.failure;
        if (failure != null) throw failure;
        return stored(target, response);
    }

    private static Stored stored(String target, HttpResponse<byte[]> response) throws IOException {
        JsonNode json;
        try {
            json = JsonMapper.shared().readTree(response.body());
        } catch (JacksonException e) {
            throw new IOException(
                    "upload to " + target + ": the " + response.statusCode() + " response is not JSON", e);
        }
        if (response.statusCode() >= SUCCESS_END || json.hasNonNull("error")) {
            throw new IOException("upload to " + target + ": " + response.statusCode() + " "
                    + json.path("error").asString(""));
        }
        return new Stored(json.path("size").asLong(0), json.path("eTag").asString(""));
    }

    private static byte[] head(SubmittedFile file, String boundary) {
        StringBuilder head =
                new StringBuilder("--").append(boundary).append("\r\nContent-Disposition: form-data; name=\"file\"");
        // The header is written as one byte per char, so encode the name as UTF-8 first.
        if (!file.name().isEmpty())
            head.append("; filename=\"").append(quoted(utf8(file.name()))).append('"');
        if (!file.mime().isEmpty()) head.append("\r\nContent-Type: ").append(oneLine(file.mime()));
        if (!file.encoding().isEmpty()) head.append("\r\nContent-Encoding: ").append(oneLine(file.encoding()));
        if (!file.md5().isEmpty()) head.append("\r\nContent-MD5: ").append(oneLine(file.md5()));
        return head.append("\r\n\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String utf8(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static String quoted(String name) {
        return oneLine(name).replace("\\", "\\\\").replace("\"", "\\\"");
    }

    private static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    /** Aborts any uploads in progress. */
    @Override
    public void close() {
        http.ifCreated().ifPresent(HttpClient::shutdownNow);
    }

    /**
     * Adapts the file content to an input stream for the HTTP client, recording the error if it ends prematurely. Not
     * thread-safe.
     */
    private static final class Content extends BulkInputStream {
        private final BodyReader body;
        private final long maxBytes;
        private long read;
        volatile @Nullable IOException failure;

        Content(BodyReader body, long maxBytes) {
            this.body = body;
            this.maxBytes = maxBytes;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length == 0) return 0;
            try {
                int bytes = body.read(ByteBuffer.wrap(into, offset, length));
                if (bytes == BodyReader.END) return BodyReader.END;
                read += bytes;
                if (read > maxBytes) throw new RequestBodyException(400, tooLarge(maxBytes));
                return bytes;
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }

    static String tooLarge(long maxBytes) {
        return "file over the limited " + maxBytes
                + " bytes; get an id from /dir/assign and upload to its url, in chunks if necessary";
    }
}
