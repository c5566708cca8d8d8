package dev.kelpfs.http;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** An input stream over a request body as it arrives. */
public final class BodyInputStream extends InputStream {
    private final BodyReader body;

    public BodyInputStream(BodyReader body) {
        this.body = body;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        return length == 0 ? 0 : body.read(ByteBuffer.wrap(to, offset, length));
    }
}
