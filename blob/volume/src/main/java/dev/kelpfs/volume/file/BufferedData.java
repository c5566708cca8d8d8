package dev.kelpfs.volume.file;

import dev.kelpfs.content.gzip.Gzip;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.storage.needle.NeedleMetadata;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * A record's data, read into memory and verified. Owns the buffer.
 *
 * @param onClose callback run on close
 */
record BufferedData(NeedleMetadata metadata, ByteBuf data, Runnable onClose) implements NeedleContent {
    BufferedData(NeedleMetadata metadata, ByteBuf data) {
        this(metadata, data, () -> {});
    }

    @Override
    public long bytes() {
        return data.readableBytes();
    }

    @Override
    public byte[] peek(long from, int count) {
        byte[] start = new byte[(int) Math.min(count, bytes() - from)];
        data.getBytes(data.readerIndex() + (int) from, start);
        return start;
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        sink.write(data.retainedSlice(data.readerIndex() + (int) from, (int) count));
    }

    @Override
    public InputStream open(long from) {
        ByteBuffer bytes = data.nioBuffer();
        return Gzip.stream(bytes.position(bytes.position() + (int) from));
    }

    @Override
    public void verify() {
        // The checksum was verified when the record was parsed.
    }

    @Override
    public void close() {
        data.release();
        onClose.run();
    }
}
