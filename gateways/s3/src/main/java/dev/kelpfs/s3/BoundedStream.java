package dev.kelpfs.s3;

import dev.kelpfs.core.BulkFilterStream;
import dev.kelpfs.s3.protocol.S3Error;
import java.io.IOException;
import java.io.InputStream;

/** Enforces size limits on an uploaded file. A violation fails the read, so nothing is stored. */
final class BoundedStream extends BulkFilterStream {
    private final long minBytes;
    private final long maxBytes;
    private long bytes;

    BoundedStream(InputStream content, long minBytes, long maxBytes) {
        super(content);
        this.minBytes = minBytes;
        this.maxBytes = maxBytes;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int count = in.read(target, offset, length);
        if (count < 0 && bytes < minBytes) {
            throw S3Error.ENTITY_TOO_SMALL
                    .failure("the POST policy requires at least " + minBytes + " bytes")
                    .with("ProposedSize", bytes)
                    .with("MinSizeAllowed", minBytes);
        }
        bytes += Math.max(0, count);
        if (bytes > maxBytes) {
            throw S3Error.ENTITY_TOO_LARGE
                    .failure("the POST policy allows at most " + maxBytes + " bytes")
                    .with("ProposedSize", bytes)
                    .with("MaxSizeAllowed", maxBytes);
        }
        return count;
    }
}
