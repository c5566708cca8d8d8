package dev.kelpfs.filer.http;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.BulkFilterStream;
import dev.kelpfs.http.HttpException;
import java.io.IOException;
import java.io.InputStream;

/** The body of a file to be stored inline in its entry. Reading fails with 413 once it exceeds the inline limit. */
final class InlineBody extends BulkFilterStream {
    private long bytes;

    private InlineBody(InputStream in) {
        super(in);
    }

    /** Returns the stream, wrapped with the size check if the request calls for inline content. */
    static InputStream checked(InputStream in, UploadOptions options) {
        return options.isInline() && !options.isPartial() ? new InlineBody(in) : in;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        int count = in.read(to, offset, length);
        bytes += Math.max(0, count);
        if (bytes < WriteSpec.MAX_INLINE_BYTES) return count;
        throw new HttpException(
                413, "saveInside applies only to new files smaller than " + WriteSpec.MAX_INLINE_BYTES + " bytes");
    }
}
