package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One answer: status, headers and a body that is empty, bytes, or written as a stream. Used for one exchange, by one
 * thread at a time. The server itself writes {@code Content-Length}, {@code Transfer-Encoding}, {@code Connection} and
 * {@code Date}, and omits the body for HEAD, 204 and 304.
 *
 * <p>In header values one char is one byte (ISO-8859-1); control characters become spaces, so that nobody can inject a
 * header, and chars above 0xFF become {@code ?}.
 */
public final class Response {
    /** Value of {@code Content-Type} for JSON. */
    public static final AsciiString JSON_TYPE = AsciiString.cached("application/json");
    /** Value of {@code Content-Type} for text. */
    public static final AsciiString TEXT_TYPE = AsciiString.cached("text/plain; charset=utf-8");

    static final long NOT_GIVEN = -1;

    private static final AsciiString CONTENT_TYPE_OPTIONS = AsciiString.cached("X-Content-Type-Options");
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("Content-Type");
    private static final AsciiString NOSNIFF = AsciiString.cached("nosniff");
    private static final int FIRST_STATUS = 200;
    private static final int LAST_STATUS = 999;

    private final int status;
    private final HeaderFields headers = new HeaderFields();
    private ResponseBody body = ResponseBody.Empty.INSTANCE;
    private long headLength = NOT_GIVEN;
    private boolean closing;

    private Response(int status) {
        this.status = status;
    }

    /** An answer without headers and body. */
    public static Response of(int status) {
        if (status < FIRST_STATUS || status > LAST_STATUS) {
            throw new IllegalArgumentException("response status must be between 200 and 999, got " + status);
        }
        return new Response(status);
    }

    /** JSON text with its type and {@code nosniff}. */
    public static Response json(int status, String json) {
        return of(status).header(CONTENT_TYPE, JSON_TYPE).header(CONTENT_TYPE_OPTIONS, NOSNIFF).body(json);
    }

    /** Plain text in UTF-8. */
    public static Response text(int status, String text) {
        return of(status).header(CONTENT_TYPE, TEXT_TYPE).body(text);
    }

    /** A message for people in plain text, with {@code nosniff} and a line end. */
    public static Response error(int status, String message) {
        return text(status, message + "\n").header(CONTENT_TYPE_OPTIONS, NOSNIFF);
    }

    /** Whether a header may have this name; {@link #header} refuses others. */
    public static boolean isHeaderName(CharSequence name) {
        return HeaderFields.isName(name);
    }

    public int status() {
        return status;
    }

    /**
     * Sets a header, in place of any of that name.
     *
     * @throws IllegalArgumentException if the name is not a token, or names a header that the server writes itself
     */
    public Response header(CharSequence name, CharSequence value) {
        refuseReserved(name);
        headers.set(name, value);
        return this;
    }

    /** Adds a header beside those of that name; throws as {@link #header(CharSequence, CharSequence)} does. */
    public Response addHeader(CharSequence name, CharSequence value) {
        refuseReserved(name);
        headers.add(name, value);
        return this;
    }

    public Response removeHeader(CharSequence name) {
        headers.remove(name);
        return this;
    }

    /** The first value set under that name. */
    public Optional<CharSequence> header(CharSequence name) {
        int index = headers.indexOf(name);
        return index < 0 ? Optional.empty() : Optional.of(headers.value(index));
    }

    /** Sends the readable bytes; the reply owns the buffer from now on. */
    public Response body(ByteBuf bytes) {
        return replaceBody(new ResponseBody.Bytes(bytes));
    }

    /** Sends these bytes; the array must not change any more. */
    public Response body(byte[] bytes) {
        return body(Unpooled.wrappedBuffer(bytes));
    }

    /** Sends the text in UTF-8. */
    public Response body(String text) {
        return body(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Sends exactly {@code lengthBytes} bytes that {@code writer} produces; fewer or more cut the connection. */
    public Response stream(long lengthBytes, BodyWriter writer) {
        if (lengthBytes < 0) throw new IllegalArgumentException("body length must not be negative, got " + lengthBytes);
        return replaceBody(new ResponseBody.Stream(lengthBytes, writer));
    }

    /** Sends what {@code writer} produces, in chunks. */
    public Response stream(BodyWriter writer) {
        return replaceBody(new ResponseBody.Stream(ResponseBody.Stream.UNKNOWN, writer));
    }

    /**
     * Sets the {@code Content-Length} that GET would send, so that HEAD can be answered without making the body.
     * Ignored for other methods.
     */
    public Response headLength(long lengthBytes) {
        if (lengthBytes < 0) throw new IllegalArgumentException("body length must not be negative, got " + lengthBytes);
        headLength = lengthBytes;
        return this;
    }

    /** The {@code Content-Length} of the answer, for HEAD that of GET; empty if the body is a stream of unknown length. */
    public OptionalLong contentLength() {
        return switch (body) {
            case ResponseBody.Empty() -> OptionalLong.of(Math.max(0, headLength));
            case ResponseBody.Bytes(ByteBuf bytes) -> OptionalLong.of(bytes.readableBytes());
            case ResponseBody.Stream(long length, BodyWriter _) -> length == ResponseBody.Stream.UNKNOWN
                    ? OptionalLong.empty() : OptionalLong.of(length);
        };
    }

    /** Closes the connection after this answer. */
    public Response closeConnection() {
        closing = true;
        return this;
    }

    /**
     * Takes out a body that is in memory; the caller must release it.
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

    /** Frees the body of a reply that is not going to be sent. */
    public void release() {
        replaceBody(ResponseBody.Empty.INSTANCE);
    }

    HeaderFields headers() {
        return headers;
    }

    ResponseBody responseBody() {
        return body;
    }

    /** Takes the body out of this reply; the caller must release it. */
    ResponseBody takeBody() {
        ResponseBody taken = body;
        body = ResponseBody.Empty.INSTANCE;
        return taken;
    }

    long headLengthOrNotGiven() {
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

    private static void refuseReserved(CharSequence name) {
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
