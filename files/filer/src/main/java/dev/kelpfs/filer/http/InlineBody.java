package dev.kelpfs.filer.http;

import dev.kelpfs.chunks.WriteTerms;
import dev.kelpfs.http.HttpException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The body of a file that is to be stored in its entry. It ends with 413 when it is too long for that. */
final class InlineBody extends FilterInputStream {
    private long bytes;

    private InlineBody(InputStream in) {
        super(in);
    }

    /** The stream, checked if the request wants the content to be in the entry. */
    static InputStream checked(InputStream in, UploadOptions options) {
        return options.isInline() && !options.changesPart() ? new InlineBody(in) : in;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        int count = in.read(to, offset, length);
        bytes += Math.max(0, count);
        if (bytes < WriteTerms.MAX_INLINE_BYTES) return count;
        throw new HttpException(413, "saveInside applies only to new files smaller than " + WriteTerms.MAX_INLINE_BYTES + " bytes");
    }
}
