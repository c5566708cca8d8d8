package dev.kelpfs.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request: the request line and headers, plus a body stream for handlers on virtual threads. Immutable except
 * for the body and lazily parsed fields. Not thread-safe.
 */
public final class Request {
    /** Returned by {@link #contentLength} for a chunked body. */
    public static final long UNKNOWN_LENGTH = -1;

    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final HttpRequest head;
    private final RequestTarget target;
    private final long contentLength;
    /** Null for an in-process request. */
    private final @Nullable Channel channel;

    private BodyReader body = BodyReader.empty();
    private @Nullable Query query;

    Request(HttpRequest head, RequestTarget target, long contentLength, @Nullable Channel channel) {
        this.head = head;
        this.target = target;
        this.contentLength = contentLength;
        this.channel = channel;
    }

    public HttpMethod method() {
        return head.method();
    }

    /** Returns whether the method is GET or HEAD. */
    public boolean isRead() {
        return HttpMethod.GET.equals(head.method()) || HttpMethod.HEAD.equals(head.method());
    }

    /** Returns the undecoded path, without the query or the host of an absolute-form target. */
    public String rawPath() {
        return target.rawPath();
    }

    /** Returns the percent-decoded path, which either starts with {@code /} or is {@code *}. */
    public String path() {
        return target.path();
    }

    /** Returns the undecoded text after the first {@code ?}, or the empty string if there is none. */
    public String rawQuery() {
        return target.rawQuery();
    }

    /** Returns the undecoded path and query. */
    public String rawTarget() {
        return target.rawQuery().isEmpty() ? target.rawPath() : target.rawPath() + "?" + target.rawQuery();
    }

    /** Returns the query parameters. */
    public Query query() {
        Query parsed = query;
        if (parsed == null) {
            parsed = Query.parse(target.rawQuery());
            query = parsed;
        }
        return parsed;
    }

    /** Returns the first decoded value of a query parameter. */
    public Optional<String> parameter(String name) {
        return target.rawQuery().isEmpty() ? Optional.empty() : query().first(name);
    }

    /** Returns the headers. Names are case-insensitive, and values are ISO-8859-1 (one char per byte). */
    public HttpHeaders headers() {
        return head.headers();
    }

    /** Returns the first value of a header. */
    public Optional<String> header(CharSequence name) {
        return Optional.ofNullable(head.headers().get(name));
    }

    /**
     * Returns the declared body length in bytes: 0 if there is no body, or {@link #UNKNOWN_LENGTH} if it is chunked.
     */
    public long contentLength() {
        return contentLength;
    }

    /** Returns the peer's address, or a loopback address for in-process and Unix socket requests. */
    public InetSocketAddress remoteAddress() {
        return channel != null && channel.remoteAddress() instanceof InetSocketAddress peer ? peer : LOOPBACK;
    }

    /**
     * Returns the address that the client connected to, or a loopback address for in-process and Unix socket requests.
     */
    public InetSocketAddress localAddress() {
        return channel != null && channel.localAddress() instanceof InetSocketAddress here ? here : LOOPBACK;
    }

    /**
     * Returns whether the connection has closed, so that the client can no longer receive a response. Long-running
     * handlers should poll this. A half-closed connection does not count as abandoned. Thread-safe.
     */
    public boolean isAbandoned() {
        return channel != null && !channel.isActive();
    }

    /**
     * Returns the body stream, for a {@link BlockingHandler} or after {@link Exchange#collect}. It is empty for other
     * handlers.
     */
    public BodyReader body() {
        return body;
    }

    void setBody(BodyReader reader) {
        body = reader;
    }

    HttpVersion version() {
        return head.protocolVersion();
    }
}
