package dev.kelpfs.filer.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.http.BodySink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;

/** Writes buffered text to a response body. Not thread-safe. */
final class TextSink {
    private static final int BUFFER_CHARS = 16 << 10;

    private final BodySink sink;
    private final StringBuilder text = new StringBuilder(BUFFER_CHARS + 1024);

    TextSink(BodySink sink) {
        this.sink = sink;
    }

    TextSink write(String part) throws IOException {
        text.append(part);
        if (text.length() >= BUFFER_CHARS) flush();
        return this;
    }

    void flush() throws IOException {
        try {
            sink.write(ByteBuffer.wrap(text.toString().getBytes(UTF_8)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("server is shutting down");
        }
        text.setLength(0);
    }
}
