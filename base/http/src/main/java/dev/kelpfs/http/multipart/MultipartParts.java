package dev.kelpfs.http.multipart;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Splits an in-memory body into parts without copying. Not thread-safe. */
public final class MultipartParts {
    /**
     * One part.
     *
     * @param data a slice of the body, valid as long as the body is; call {@code retain()} to keep it longer
     */
    public record Part(PartHeaders headers, ByteBuf data) {}

    private final ByteBuf body;
    private final int start;
    private final PartScanner scanner;

    /**
     * Creates a parser.
     *
     * @param body the buffer whose readable bytes are parsed; it is neither modified nor released
     */
    public MultipartParts(ByteBuf body, Boundary boundary, MultipartLimits limits) {
        this.body = body;
        this.start = body.readerIndex();
        ByteBuffer window = body.nioBuffer();
        this.scanner = new PartScanner(boundary, limits, window.slice(), _ -> false);
    }

    /**
     * Returns the next part, or empty if there are no more parts.
     *
     * @throws MultipartException if the body is malformed, truncated, or exceeds a limit
     */
    public Optional<Part> next() throws IOException {
        Optional<PartHeaders> headers = scanner.nextPart();
        if (headers.isEmpty()) return Optional.empty();
        ByteBuffer window = scanner.window();
        int from = window.position();
        int length = 0;
        for (int bytes = scanner.available(); bytes > 0; bytes = scanner.available()) {
            window.position(window.position() + bytes);
            length += bytes;
        }
        return Optional.of(new Part(headers.get(), body.slice(start + from, length)));
    }
}
