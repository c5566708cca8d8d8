package dev.kelpfs.s3.form;

import dev.kelpfs.s3.protocol.S3Error;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Enforces size limits on an uploaded file. If they are violated, a read fails and nothing is stored. */
final class BoundedStream extends FilterInputStream {
    private final long least;
    private final long most;
    private long bytes;

    BoundedStream(InputStream content, long least, long most) {
        super(content);
        this.least = least;
        this.most = most;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int count = super.read(target, offset, length);
        if (count < 0 && bytes < least) {
            throw S3Error.ENTITY_TOO_SMALL.failure("the POST policy requires at least " + least + " bytes")
                    .with("ProposedSize", bytes).with("MinSizeAllowed", least);
        }
        bytes += Math.max(0, count);
        if (bytes > most) {
            throw S3Error.ENTITY_TOO_LARGE.failure("the POST policy allows at most " + most + " bytes")
                    .with("ProposedSize", bytes).with("MaxSizeAllowed", most);
        }
        return count;
    }
}
