package dev.kelpfs.filer.http;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.content.Preconditions;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.Request;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.wire.filer.Entry;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Optional;

/**
 * The preconditions of a request that modifies a file: {@code If-Match}, {@code If-None-Match} and
 * {@code If-Unmodified-Since}, all evaluated against the file at the request path.
 *
 * <p>Source: docs/protocol/filer-http.md, Storing a file; RFC 9110, section 13.
 */
final class RequestConditions {
    private RequestConditions() {}

    /** Returns the request's preconditions, or {@link Precondition#NONE} if it has none. */
    static Precondition of(Request request, EntryPath path) {
        HttpHeaders headers = request.headers();
        boolean isConditional = headers.contains(HttpHeaderNames.IF_MATCH)
                || headers.contains(HttpHeaderNames.IF_NONE_MATCH)
                || headers.contains(HttpHeaderNames.IF_UNMODIFIED_SINCE);
        return isConditional ? current -> require(request, path, current) : Precondition.NONE;
    }

    private static void require(Request request, EntryPath path, Optional<Entry> current) throws NamespaceException {
        // A file without a digest gets an empty ETag, so that it still matches {@code *}, which only requires the file
        // to exist.
        String tag = current.map(entry -> "\"" + EntryContent.etag(entry).orElse("") + "\"")
                .orElse("");
        long modified = current.map(entry -> entry.getAttributes().getMtime()).orElse(0L);
        if (Preconditions.check(request, tag, modified) != Preconditions.Outcome.PROCEED) {
            throw new NamespaceException(Reason.PRECONDITION_FAILED, path);
        }
    }
}
