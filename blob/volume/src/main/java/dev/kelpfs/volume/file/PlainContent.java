package dev.kelpfs.volume.file;

import dev.kelpfs.http.BodySink;
import java.io.IOException;
import java.io.InputStream;

/**
 * Content that is served exactly as stored.
 *
 * @param onClose runs when the content is closed
 */
record PlainContent(NeedleContent file, Runnable onClose) implements UncompressedContent {
    @Override
    public long writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        long sent = Math.clamp(file.bytes() - from, 0, count);
        if (sent > 0) file.writeTo(sink, from, sent);
        return sent;
    }

    @Override
    public InputStream open(long from) {
        return file.open(Math.min(from, file.bytes()));
    }

    @Override
    public void close() {
        file.close();
        onClose.run();
    }
}
