package dev.kelpfs.content;

import dev.kelpfs.content.ByteRanges.BodyRange;
import dev.kelpfs.content.ByteRanges.Requested;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.media.ContentSniffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Responds to reads with the requested part of a file: the whole file, one range, multiple ranges, or 416. A HEAD
 * response reports the full file length, except under {@link RangeRules#SINGLE}. A missing media type is sniffed from
 * the first bytes. Thread-safe.
 *
 * <p>Supports {@code If-Range}. SeaweedFS ignores that header, so a download resumed after an overwrite mixes two
 * versions.
 *
 * <p>Every method takes a callback that sets the file's headers, including {@code ETag} and {@code Last-Modified}. It
 * may be called more than once, with a new response each time.
 */
public final class RangeResponses {
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("Content-Type");
    private static final AsciiString CONTENT_RANGE = AsciiString.cached("Content-Range");
    private static final int BOUNDARY_BYTES = 30;
    private static final int OK = 200;
    private static final int PARTIAL = 206;
    private static final int NOT_SATISFIABLE = 416;

    private final RangeRules rules;
    private final RandomGenerator random;

    /**
     * Creates a responder.
     *
     * @param random source of multipart boundaries; must be thread-safe
     */
    public RangeResponses(RangeRules rules, RandomGenerator random) {
        this.rules = rules;
        this.random = random;
    }

    /**
     * Responds with in-memory data. May be called from any thread.
     *
     * @param data the content; this method takes ownership
     */
    public Response of(Request request, ByteBuf data, ByteBufAllocator buffers, Consumer<Response> headers) {
        boolean transferred = false;
        try {
            if (HttpMethod.HEAD.equals(request.method()))
                return withHeaders(OK, headers).headLength(data.readableBytes());
            String range = range(request, headers);
            if (range != null)
                return ranged(ByteRanges.parse(range, data.readableBytes(), rules), data, buffers, headers);
            Response response = fullResponse(data, headers);
            transferred = true;
            return response;
        } finally {
            if (!transferred) data.release();
        }
    }

    /**
     * Responds with the one range that a GET without {@code If-Range} has requested; see {@link ByteRanges#single}.
     *
     * @param part the bytes of the range; this method takes ownership
     */
    public static Response partial(BodyRange range, long total, ByteBuf part, Consumer<Response> headers) {
        Response response = one(range, total, headers).body(part);
        sniff(response, part);
        return response;
    }

    /** Builds the response for the requested ranges. The caller retains ownership of the data. */
    private Response ranged(Requested requested, ByteBuf data, ByteBufAllocator buffers, Consumer<Response> headers) {
        int total = data.readableBytes();
        return switch (requested) {
            case Requested.Whole _ -> fullResponse(data.retain(), headers);
            case Requested.Single(var range) ->
                partial(
                        range,
                        total,
                        data.retainedSlice(data.readerIndex() + (int) range.start(), (int) range.length()),
                        headers);
            case Requested.Multiple(var ranges) -> {
                Response response = withHeaders(PARTIAL, headers);
                MultipartRanges parts = multipart(response, ranges, total);
                ByteBuf body = buffers.buffer((int) parts.bytes());
                response.body(body);
                for (int i = 0; i < ranges.size(); i++) {
                    body.writeBytes(parts.partHeader(i));
                    body.writeBytes(
                            data, data.readerIndex() + (int) ranges.get(i).start(), (int)
                                    ranges.get(i).length());
                }
                body.writeBytes(parts.closingBoundary());
                yield response;
            }
            case Requested.Unsatisfiable _ -> unsatisfiable(total, headers);
        };
    }

    /**
     * Responds with streamed data. May block.
     *
     * @param content the content; ownership passes to this method and the response it returns
     */
    public Response of(Request request, ContentSource content, Consumer<Response> headers)
            throws IOException, InterruptedException {
        boolean transferred = false;
        try {
            long total = content.bytes();
            if (HttpMethod.HEAD.equals(request.method())) return head(request, total, headers);
            String range = range(request, headers);
            Requested requested = range == null ? new Requested.Whole() : ByteRanges.parse(range, total, rules);
            Response response = switch (requested) {
                case Requested.Whole _ -> stream(withHeaders(OK, headers), content, 0, total);
                case Requested.Single(var one) -> stream(one(one, total, headers), content, one.start(), one.length());
                case Requested.Multiple(var ranges) -> stream(withHeaders(PARTIAL, headers), content, ranges);
                case Requested.Unsatisfiable _ -> unsatisfiable(total, headers);
            };
            transferred = !(requested instanceof Requested.Unsatisfiable);
            return response;
        } finally {
            if (!transferred) content.close();
        }
    }

    private Response head(Request request, long total, Consumer<Response> headers) {
        // For HEAD, S3 returns the headers of the range that a GET would return; the other servers ignore the Range
        // header.
        String range = rules == RangeRules.SINGLE ? range(request, headers) : null;
        return switch (range == null ? new Requested.Whole() : ByteRanges.parse(range, total, rules)) {
            case Requested.Single(var one) -> one(one, total, headers).headLength(one.length());
            case Requested.Unsatisfiable _ -> unsatisfiable(total, headers);
            case Requested.Whole _, Requested.Multiple _ ->
                withHeaders(OK, headers).headLength(total);
        };
    }

    /**
     * Returns the {@code Range} to apply, or null for the whole file, including when {@code If-Range} refers to a
     * different version.
     */
    private static @Nullable String range(Request request, Consumer<Response> headers) {
        String range = request.headers().get(HttpHeaderNames.RANGE);
        String version = request.headers().get(HttpHeaderNames.IF_RANGE);
        if (range == null || version == null) return range;
        Response current = withHeaders(OK, headers);
        // If-Range needs a strong validator. A weak ETag only promises semantic equivalence, and a date cannot
        // distinguish the uncompressed representation from the compressed one.
        boolean variesByEncoding = current.header(HttpHeaderNames.VARY)
                .filter(HttpHeaderNames.ACCEPT_ENCODING::contentEqualsIgnoreCase)
                .isPresent();
        boolean same = !version.startsWith("W/")
                && Stream.of(HttpHeaderNames.ETAG, HttpHeaderNames.LAST_MODIFIED)
                        .limit(variesByEncoding ? 1 : 2)
                        .flatMap(name -> current.header(name).stream())
                        .anyMatch(header -> version.strip().contentEquals(header));
        return same ? range : null;
    }

    private static Response stream(Response response, ContentSource content, long from, long count)
            throws IOException, InterruptedException {
        if (needsSniffing(response) && count > 0) {
            response.header(CONTENT_TYPE, ContentSniffer.sniff(content.peek(from, (int)
                    Math.min(ContentSniffer.BYTES, count))));
        }
        return response.stream(count, sink -> {
            try (content) {
                content.writeTo(sink, from, count);
            }
        });
    }

    private Response stream(Response response, ContentSource content, List<BodyRange> ranges) {
        MultipartRanges parts = multipart(response, ranges, content.bytes());
        return response.stream(parts.bytes(), sink -> {
            try (content) {
                for (int i = 0; i < ranges.size(); i++) {
                    send(sink, parts.partHeader(i));
                    content.writeTo(sink, ranges.get(i).start(), ranges.get(i).length());
                }
                send(sink, parts.closingBoundary());
            }
        });
    }

    private static void send(BodySink sink, byte[] bytes) throws IOException, InterruptedException {
        sink.write(ByteBuffer.wrap(bytes));
    }

    private static Response fullResponse(ByteBuf data, Consumer<Response> headers) {
        Response response = withHeaders(OK, headers);
        sniff(response, data);
        return response.body(data);
    }

    private static Response one(BodyRange range, long total, Consumer<Response> headers) {
        return withHeaders(PARTIAL, headers).header(CONTENT_RANGE, range.contentRange(total));
    }

    /** Moves the file's media type from the response header to the part headers. */
    private MultipartRanges multipart(Response response, List<BodyRange> ranges, long total) {
        byte[] boundary = new byte[BOUNDARY_BYTES];
        random.nextBytes(boundary);
        String type = response.header(CONTENT_TYPE).map(CharSequence::toString).orElse("");
        MultipartRanges parts =
                new MultipartRanges(ranges, total, HexFormat.of().formatHex(boundary), type);
        response.header(CONTENT_TYPE, "multipart/byteranges; boundary=" + parts.boundary());
        return parts;
    }

    private static Response unsatisfiable(long total, Consumer<Response> headers) {
        return withHeaders(NOT_SATISFIABLE, headers)
                .header(CONTENT_RANGE, "bytes */" + total)
                .header(CONTENT_TYPE, Response.TEXT_TYPE)
                .header("X-Content-Type-Options", "nosniff")
                .removeHeader(HttpHeaderNames.CONTENT_ENCODING)
                .body("invalid range\n");
    }

    private static Response withHeaders(int status, Consumer<Response> headers) {
        Response response = Response.of(status);
        headers.accept(response);
        return response;
    }

    private static void sniff(Response response, ByteBuf body) {
        if (!needsSniffing(response) || !body.isReadable()) return;
        byte[] start = new byte[Math.min(ContentSniffer.BYTES, body.readableBytes())];
        body.getBytes(body.readerIndex(), start);
        response.header(CONTENT_TYPE, ContentSniffer.sniff(start));
    }

    private static boolean needsSniffing(Response response) {
        return response.header(CONTENT_TYPE).isEmpty()
                && response.header(HttpHeaderNames.CONTENT_ENCODING).isEmpty();
    }

    /** Policy for unusual {@code Range} headers. A single valid range is handled identically under all policies. */
    public enum RangeRules {
        /**
         * RFC 9110, section 14.2: ranges past the end are ignored. Other units, an empty list, and ranges whose total
         * length exceeds the body yield the whole body. Malformed ranges and lists with no satisfiable range yield 416.
         */
        STANDARD,

        /** S3 behavior: a single range is handled as usual; multiple or malformed ranges yield the whole body. */
        SINGLE
    }
}
