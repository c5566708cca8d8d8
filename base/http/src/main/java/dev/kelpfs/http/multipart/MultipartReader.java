package dev.kelpfs.http.multipart;

import dev.kelpfs.http.BodyReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Reads the parts of a streamed body in sequence. As a {@link BodyReader}, it yields the data of the current part. Not
 * thread-safe.
 */
public final class MultipartReader implements BodyReader {
    private static final int WINDOW_BYTES = 64 << 10;

    private final PartScanner scanner;

    public MultipartReader(BodyReader body, Boundary boundary, MultipartLimits limits) {
        ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
        scanner = new PartScanner(boundary, limits, window, space -> {
            space.compact();
            int read = body.read(space);
            space.flip();
            return read != END;
        });
    }

    /**
     * Advances to the next part, skipping any unread data. Returns empty if there are no more parts; any data after the
     * last part is ignored.
     *
     * @throws MultipartException if the body is malformed, truncated, or exceeds a limit
     */
    public Optional<PartHeaders> nextPart() throws IOException {
        return scanner.nextPart();
    }

    /** Reads data from the current part. Returns {@link #END} at the end of the part, and before the first part. */
    @Override
    public int read(ByteBuffer target) throws IOException {
        if (!target.hasRemaining()) return 0;
        int bytes = Math.min(scanner.available(), target.remaining());
        if (bytes == 0) return END;
        ByteBuffer window = scanner.window();
        target.put(window.slice(window.position(), bytes));
        window.position(window.position() + bytes);
        return bytes;
    }
}
