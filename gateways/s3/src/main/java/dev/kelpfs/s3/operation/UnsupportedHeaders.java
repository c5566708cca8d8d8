package dev.kelpfs.s3.operation;

import dev.kelpfs.http.Request;
import dev.kelpfs.s3.protocol.S3Error;
import io.netty.handler.codec.http.HttpMethod;
import java.util.List;
import java.util.Locale;

/**
 * Refuses headers for features that are not supported yet. Ignoring them would make clients believe that
 * they took effect.
 */
public final class UnsupportedHeaders {
    private static final String RANGE = "content-range";
    private static final List<String> HEADERS = List.of("x-amz-write-offset-bytes", "x-amz-mfa", RANGE);

    private static final String COPY = "x-amz-copy-source";
    /** Headers of copies. Without a source, an empty object would be stored. Begun uploads may have them: s3cmd copies large objects so. */
    private static final List<String> OF_COPIES = List.of("x-amz-copy-", "x-amz-metadata-directive", "x-amz-tagging-directive");

    private UnsupportedHeaders() {}

    /** @throws dev.kelpfs.s3.protocol.S3Exception NotImplemented, or InvalidArgument for parts of a copy without its source */
    public static void refuse(Request request) {
        if (request.isRead()) return;
        boolean storesNothing = request.method().equals(HttpMethod.PUT) && request.contentLength() == 0;
        if (storesNothing && !request.headers().contains(COPY)) {
            for (String name : request.headers().names()) {
                if (OF_COPIES.stream().noneMatch(name.toLowerCase(Locale.ROOT)::startsWith)) continue;
                throw S3Error.INVALID_ARGUMENT.failure(name + " is only valid in a copy, which requires " + COPY + "; nothing was stored");
            }
        }
        for (String name : HEADERS) {
            if (!request.headers().contains(name) || (name.equals(RANGE) && losesNothing(request))) continue;
            throw S3Error.NOT_IMPLEMENTED.failure("the " + name + " header is not supported yet; nothing was changed");
        }
    }

    /** Web pages name the range of what they send, also of a part, which has a number, and of a whole object. */
    private static boolean losesNothing(Request request) {
        long bytes = request.contentLength();
        String whole = "bytes 0-" + (bytes - 1) + "/" + bytes;
        return request.rawQuery().contains("uploadId=") || request.header(RANGE).filter(whole::equals).isPresent();
    }
}
