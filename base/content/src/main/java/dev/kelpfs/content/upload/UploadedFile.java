package dev.kelpfs.content.upload;

import dev.kelpfs.content.gzip.Gzip;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;

/**
 * An uploaded file in memory.
 *
 * @param data the received bytes; the buffers stay valid until the response is created
 */
public record UploadedFile(UploadHead head, List<ByteBuffer> data) {
    public UploadedFile {
        data = List.copyOf(data);
    }

    public long bytes() {
        long bytes = 0;
        for (ByteBuffer part : data) bytes += part.remaining();
        return bytes;
    }

    /** Opens a new stream of the data. */
    public InputStream stream() {
        if (data.size() == 1) return Gzip.stream(data.get(0));
        return new SequenceInputStream(
                Collections.enumeration(data.stream().map(Gzip::stream).toList()));
    }

    /** Returns the first {@code count} bytes, or fewer if the file is shorter. */
    public byte[] start(int count) {
        byte[] start = new byte[(int) Math.min(count, bytes())];
        int at = 0;
        for (ByteBuffer part : data) {
            int take = Math.min(part.remaining(), start.length - at);
            part.get(part.position(), start, at, take);
            at += take;
        }
        return start;
    }
}
