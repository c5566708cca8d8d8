package dev.kelpfs.http;

import dev.kelpfs.core.BulkInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An input stream over a request body as it arrives. */
public final class BodyInputStream extends BulkInputStream {
    private final BodyReader body;

    public BodyInputStream(BodyReader body) {
        this.body = body;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        return length == 0 ? 0 : body.read(ByteBuffer.wrap(to, offset, length));
    }
}
