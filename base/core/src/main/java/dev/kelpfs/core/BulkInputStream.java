package dev.kelpfs.core;

import java.io.IOException;
import java.io.InputStream;

/** An input stream whose subclasses implement only the read into an array. */
public abstract class BulkInputStream extends InputStream {
    /** Creates a stream. */
    protected BulkInputStream() {}

    @Override
    public final int read() throws IOException {
        return readOne(this);
    }

    @Override
    public abstract int read(byte[] target, int offset, int length) throws IOException;

    static int readOne(InputStream in) throws IOException {
        byte[] one = new byte[1];
        return in.read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
