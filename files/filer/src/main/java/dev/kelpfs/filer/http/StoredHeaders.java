package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.content.HeaderText;
import dev.kelpfs.content.upload.UserMetadata;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * HTTP headers that are stored as extended attributes of a file's entry and returned with the file. Stateless.
 *
 * <p>Source: docs/protocol/filer-http.md, Stored headers.
 */
final class StoredHeaders {
    static final String CONTENT_DISPOSITION = "Content-Disposition";
    static final String CONTENT_ENCODING = "Content-Encoding";

    private static final String GATEWAY_PREFIX = "Seaweed-X-Amz-";
    private static final Set<String> STORED =
            Set.of("Cache-Control", "Expires", "Content-Language", CONTENT_DISPOSITION);
    private static final String RESPONSE_DISPOSITION = "Response-Content-Disposition";
    /** Headers that the server sets itself. */
    private static final Set<String> RESERVED =
            Set.of("date", "connection", "content-length", "transfer-encoding", "content-range");

    private StoredHeaders() {}

    /** Returns the request headers to store with the file. */
    static Map<String, ByteString> of(Request request) {
        Map<String, ByteString> stored = new HashMap<>(tags(request));
        for (String name : STORED) request.header(name).ifPresent(value -> stored.put(name, bytes(value)));
        request.header(RESPONSE_DISPOSITION).ifPresent(value -> stored.putIfAbsent(CONTENT_DISPOSITION, bytes(value)));
        return stored;
    }

    /** Returns only the headers with the {@code Seaweed-} prefix. */
    static Map<String, ByteString> tags(Request request) {
        Map<String, ByteString> tags = new HashMap<>();
        UserMetadata.of(request.headers())
                .forEach((name, value) -> tags.put(UserMetadata.PREFIX + name, ByteString.copyFromUtf8(value)));
        return tags;
    }

    /** Returns whether an attribute is a user tag rather than an S3 gateway attribute, which shares the prefix. */
    static boolean isTag(String name) {
        return name.startsWith(UserMetadata.PREFIX) && !name.startsWith(GATEWAY_PREFIX);
    }

    /** Returns whether an extended attribute is sent as a response header. */
    static boolean isHeader(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        boolean internal = lower.startsWith("xattr-")
                || lower.startsWith("x-seaweedfs-")
                || lower.startsWith("kelp-")
                || RESERVED.contains(lower);
        return !internal && Response.isHeaderName(name);
    }

    private static ByteString bytes(String headerValue) {
        return ByteString.copyFromUtf8(HeaderText.fromWire(headerValue));
    }
}
