package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An HTTP response: status, headers, and a body that is empty, in memory or streamed. Used for a single exchange. Not
 * thread-safe. The server sets {@code Content-Length}, {@code Transfer-Encoding}, {@code Connection} and {@code Date},
 * and omits the body for HEAD, 204 and 304.
 *
 * <p>Header values are ISO-8859-1, one byte per char. Control characters are replaced with spaces to prevent header
 * injection, and chars above 0xFF become {@code ?}.
 */
public final class Response {
    /** The {@code Content-Type} for JSON. */
    public static final AsciiString JSON_TYPE = AsciiString.cached("application/json");
    /** The {@code Content-Type} for plain text. */
    public static final AsciiString TEXT_TYPE = AsciiString.cached("text/plain; charset=utf-8");

    static final long UNSET = -1;

    private static final AsciiString CONTENT_TYPE_OPTIONS = AsciiString.cached("X-Content-Type-Options");
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("Content-Type");
    private static final AsciiString NOSNIFF = AsciiString.cached("nosniff");
    private static final int FIRST_STATUS = 200;
    private static final int LAST_STATUS = 999;

    private int status;
    private final HeaderFields headers = new HeaderFields();
    private ResponseBody body = ResponseBody.Empty.INSTANCE;
    private long headLength = UNSET;
    private boolean closing;

    private Response(int status) {
        this.status = status;
    }

    /** Creates a response with no headers or body. */
    public static Response of(int status) {
        if (status < FIRST_STATUS || status > LAST_STATUS) {
            throw new IllegalArgumentException("response status must be between 200 and 999, got " + status);
        }
        return new Response(status);
    }

    /** Creates a JSON response with {@code nosniff}. */
    public static Response json(int status, String json) {
        return of(status)
                .header(CONTENT_TYPE, JSON_TYPE)
                .header(CONTENT_TYPE_OPTIONS, NOSNIFF)
                .body(json);
    }

    /** Creates a UTF-8 plain-text response. */
    public static Response text(int status, String text) {
        return of(status).header(CONTENT_TYPE, TEXT_TYPE).body(text);
    }

    /** Creates a plain-text error response with {@code nosniff} and a trailing newline. */
    public static Response error(int status, String message) {
        return text(status, message + "\n").header(CONTENT_TYPE_OPTIONS, NOSNIFF);
    }

    /** Returns whether the name is a valid header name; {@link #header} rejects invalid ones. */
    public static boolean isHeaderName(CharSequence name) {
        return HeaderFields.isName(name);
    }

    public int status() {
        return status;
    }

    /** Changes the status, for content that is served in place of an error. */
    public Response status(int changed) {
        status = of(changed).status;
        return this;
    }

    /**
     * Sets a header, replacing any existing values.
     *
     * @throws IllegalArgumentException if the name is not a token, or the header is one that the server sets
     */
    public Response header(CharSequence name, CharSequence value) {
        rejectReserved(name);
        headers.set(name, value);
        return this;
    }

    /**
     * Adds a header, keeping any existing values. Throws the same exceptions as
     * {@link #header(CharSequence, CharSequence)}.
     */
    public Response addHeader(CharSequence name, CharSequence value) {
        rejectReserved(name);
        headers.add(name, value);
        return this;
    }

    public Response removeHeader(CharSequence name) {
        headers.remove(name);
        return this;
    }

    /** Returns the first value of a header. */
    public Optional<CharSequence> header(CharSequence name) {
        int index = headers.indexOf(name);
        return index < 0 ? Optional.empty() : Optional.of(headers.value(index));
    }

    /** Sets the body to the buffer's readable bytes and takes ownership of the buffer. */
    public Response body(ByteBuf bytes) {
        return replaceBody(new ResponseBody.Bytes(bytes));
    }

    /** Sets the body. The array must not be modified afterwards. */
    public Response body(byte[] bytes) {
        return body(Unpooled.wrappedBuffer(bytes));
    }

    /** Sets the body to the text, encoded as UTF-8. */
    public Response body(String text) {
        return body(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Streams the body from {@code writer}, which must produce exactly {@code lengthBytes} bytes; otherwise the
     * connection is aborted.
     */
    public Response stream(long lengthBytes, BodySink.Writer writer) {
        if (lengthBytes < 0) throw new IllegalArgumentException("body length must not be negative, got " + lengthBytes);
        return replaceBody(new ResponseBody.Stream(lengthBytes, writer));
    }

    /** Streams the body from {@code writer} using chunked encoding. */
    public Response stream(BodySink.Writer writer) {
        return replaceBody(new ResponseBody.Stream(ResponseBody.Stream.UNKNOWN, writer));
    }

    /**
     * Sets the {@code Content-Length} that GET would send, so that a HEAD response does not need to build the body.
     * Ignored for other methods.
     */
    public Response headLength(long lengthBytes) {
        if (lengthBytes < 0) throw new IllegalArgumentException("body length must not be negative, got " + lengthBytes);
        headLength = lengthBytes;
        return this;
    }

    /**
     * Returns the {@code Content-Length} (for HEAD, that of the corresponding GET), or empty for a stream of unknown
     * length.
     */
    public OptionalLong contentLength() {
        return switch (body) {
            case ResponseBody.Empty() -> OptionalLong.of(Math.max(0, headLength));
            case ResponseBody.Bytes(ByteBuf bytes) -> OptionalLong.of(bytes.readableBytes());
            case ResponseBody.Stream(long length, BodySink.Writer _) ->
                length == ResponseBody.Stream.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(length);
        };
    }

    /** Closes the connection after this response. */
    public Response closeConnection() {
        closing = true;
        return this;
    }

    /**
     * Removes and returns an in-memory body. The caller must release it.
     *
     * @throws IllegalStateException if the body is a stream
     */
    public ByteBuf takeBytes() {
        return switch (takeBody()) {
            case ResponseBody.Empty() -> Unpooled.EMPTY_BUFFER;
            case ResponseBody.Bytes(ByteBuf bytes) -> bytes;
            case ResponseBody.Stream _ -> throw new IllegalStateException("the body is a stream");
        };
    }

    /** Releases the body of a response that will not be sent. */
    public void release() {
        replaceBody(ResponseBody.Empty.INSTANCE);
    }

    HeaderFields headers() {
        return headers;
    }

    ResponseBody responseBody() {
        return body;
    }

    /** Removes and returns the body. The caller must release it. */
    ResponseBody takeBody() {
        ResponseBody taken = body;
        body = ResponseBody.Empty.INSTANCE;
        return taken;
    }

    long headLengthOrUnset() {
        return headLength;
    }

    boolean isClosing() {
        return closing;
    }

    private Response replaceBody(ResponseBody next) {
        if (body instanceof ResponseBody.Bytes(ByteBuf bytes)) bytes.release();
        body = next;
        return this;
    }

    private static void rejectReserved(CharSequence name) {
        boolean reserved = switch (name.length()) {
            case 4 -> HttpHeaderNames.DATE.contentEqualsIgnoreCase(name);
            case 10 -> HttpHeaderNames.CONNECTION.contentEqualsIgnoreCase(name);
            case 14 -> HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name);
            case 17 -> HttpHeaderNames.TRANSFER_ENCODING.contentEqualsIgnoreCase(name);
            default -> false;
        };
        if (reserved) throw new IllegalArgumentException("header " + name + " is reserved for the server");
    }
}
