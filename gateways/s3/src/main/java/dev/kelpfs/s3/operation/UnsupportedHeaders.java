package dev.kelpfs.s3.operation;

import dev.kelpfs.http.Request;
import dev.kelpfs.s3.protocol.S3Error;
import io.netty.handler.codec.http.HttpMethod;
import java.util.List;
import java.util.Locale;

/**
 * Rejects headers for features that are not supported yet. Ignoring them would let clients believe that they took
 * effect.
 */
public final class UnsupportedHeaders {
    private static final String RANGE = "content-range";
    private static final List<String> HEADERS = List.of("x-amz-write-offset-bytes", "x-amz-mfa", RANGE);

    private static final String COPY = "x-amz-copy-source";
    /**
     * Headers that are only valid in a copy; without a copy source, the request would silently store an empty object.
     * They are allowed when initiating a multipart upload, which is how s3cmd copies large objects.
     */
    private static final List<String> COPY_HEADERS =
            List.of("x-amz-copy-", "x-amz-metadata-directive", "x-amz-tagging-directive");

    private UnsupportedHeaders() {}

    /**
     * Rejects a request that has unsupported headers.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception NotImplemented, or InvalidArgument for copy headers without a source
     */
    public static void reject(Request request) {
        if (request.isRead()) return;
        boolean isEmptyPut = request.method().equals(HttpMethod.PUT) && request.contentLength() == 0;
        if (isEmptyPut && !request.headers().contains(COPY)) {
            for (String name : request.headers().names()) {
                if (COPY_HEADERS.stream().noneMatch(name.toLowerCase(Locale.ROOT)::startsWith)) continue;
                throw S3Error.INVALID_ARGUMENT.failure(
                        name + " is only valid in a copy, which requires " + COPY + "; nothing was stored");
            }
        }
        for (String name : HEADERS) {
            if (!request.headers().contains(name) || (name.equals(RANGE) && isRangeRedundant(request))) continue;
            throw S3Error.NOT_IMPLEMENTED.failure("the " + name + " header is not supported yet; nothing was changed");
        }
    }

    /**
     * Returns whether {@code Content-Range} can safely be ignored. Browser uploaders send it even for a numbered part
     * or a whole object.
     */
    private static boolean isRangeRedundant(Request request) {
        long bytes = request.contentLength();
        String fullRange = "bytes 0-" + (bytes - 1) + "/" + bytes;
        return request.rawQuery().contains("uploadId=")
                || request.header(RANGE).filter(fullRange::equals).isPresent();
    }
}
