package dev.kelpfs.core;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** A filter whose subclasses implement only the read into an array; a single byte takes the same path. */
public abstract class BulkFilterStream extends FilterInputStream {
    /** Creates a filter that reads from {@code in}, and closes it. */
    protected BulkFilterStream(InputStream in) {
        super(in);
    }

    @Override
    public final int read() throws IOException {
        return BulkInputStream.readOne(this);
    }

    @Override
    public abstract int read(byte[] target, int offset, int length) throws IOException;
}
