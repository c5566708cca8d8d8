package dev.kelpfs.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Iterator;

/** Validates the semantics of a request head (RFC 9112, sections 2.3, 3.2 and 6). */
final class RequestHeadValidator {
    private RequestHeadValidator() {}

    /**
     * Returns the body length: 0 if there is no body, or {@link Request#UNKNOWN_LENGTH} if it is chunked.
     *
     * @throws HttpException if the request cannot be served; the connection must then be closed, because the start of
     *     the next request is unknown
     */
    static long bodyLength(HttpRequest head, int maxHeaders) {
        HttpHeaders headers = head.headers();
        HttpVersion version = head.protocolVersion();
        boolean current = HttpVersion.HTTP_1_1.equals(version);
        if (!current && !HttpVersion.HTTP_1_0.equals(version)) {
            throw new HttpException(505, "unsupported HTTP version " + version + "; use HTTP/1.1 or HTTP/1.0");
        }
        if (headers.size() > maxHeaders) {
            throw new HttpException(431, "more than " + maxHeaders + " headers");
        }
        Iterator<? extends CharSequence> hosts = headers.valueCharSequenceIterator(HttpHeaderNames.HOST);
        if (hosts.hasNext()) {
            hosts.next();
            if (hosts.hasNext()) throw new HttpException(400, "more than one Host header");
        } else if (current) {
            throw new HttpException(400, "missing Host header");
        }
        Iterator<? extends CharSequence> codings = headers.valueCharSequenceIterator(HttpHeaderNames.TRANSFER_ENCODING);
        if (codings.hasNext()) {
            CharSequence coding = codings.next();
            if (!current) throw new HttpException(400, "Transfer-Encoding in an HTTP/1.0 request");
            if (codings.hasNext() || !HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(coding)) {
                throw new HttpException(400, "unsupported Transfer-Encoding; only chunked is supported");
            }
            return Request.UNKNOWN_LENGTH;
        }
        return HttpUtil.getContentLength(head, 0L);
    }

    /** Returns the error for a request head that could not be decoded. */
    static HttpException undecodable(Throwable cause) {
        return switch (cause) {
            case TooLongHttpLineException line -> new HttpException(414, "the request line is too long");
            case TooLongHttpHeaderException headers -> new HttpException(431, "the headers are too long");
            default -> new HttpException(400, "malformed request: " + cause.getMessage());
        };
    }

    /**
     * Returns whether the client waits for {@code 100 Continue} before sending the body. Other expectations are
     * ignored, as RFC 9110 allows (section 10.1.1).
     */
    static boolean expectsContinue(HttpRequest head) {
        CharSequence expected = head.headers().get(HttpHeaderNames.EXPECT);
        return expected != null
                && HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expected)
                && HttpVersion.HTTP_1_1.equals(head.protocolVersion());
    }
}
