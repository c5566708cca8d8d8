package dev.kelpfs.content;

import dev.kelpfs.http.BodySink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * In-memory content, such as a resized image.
 *
 * @param content the bytes; must not be modified afterwards
 * @param onClose called when the content is no longer needed
 */
public record InMemoryContent(byte[] content, Runnable onClose) implements ContentSource {
    /** Creates content that needs no cleanup. */
    public InMemoryContent(byte[] content) {
        this(content, () -> {});
    }

    @Override
    public long bytes() {
        return content.length;
    }

    @Override
    public byte[] peek(long from, int count) {
        return Arrays.copyOfRange(content, (int) from, (int) Math.min(content.length, from + count));
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        sink.write(ByteBuffer.wrap(content, (int) from, (int) count));
    }

    @Override
    public void close() {
        onClose.run();
    }
}
