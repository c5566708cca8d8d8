package dev.kelpfs.filer.http;

import dev.kelpfs.core.BulkFilterStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stream up to its end or first error. An error is reported as a normal end of stream, with the cause available
 * from {@link #failure}. Used for uploads that keep the bytes received so far.
 */
final class PrefixInputStream extends BulkFilterStream {
    private long remaining;
    private @Nullable IOException failure;

    /**
     * Wraps a stream.
     *
     * @param maxBytes the maximum number of bytes to read
     */
    PrefixInputStream(InputStream in, long maxBytes) {
        super(in);
        this.remaining = maxBytes;
    }

    /** Returns the reason the stream ended early, or null if it did not. */
    @Nullable
    IOException failure() {
        return failure;
    }

    @Override
    public int read(byte[] to, int offset, int length) {
        if (length == 0) return 0;
        if (remaining == 0 || failure != null) return -1;
        try {
            int count = in.read(to, offset, (int) Math.min(length, remaining));
            if (count > 0) remaining -= count;
            return count;
        } catch (IOException e) {
            failure = e;
            return -1;
        }
    }
}
