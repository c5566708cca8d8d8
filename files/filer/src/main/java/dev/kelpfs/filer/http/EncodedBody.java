package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.http.HttpException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;

/**
 * Checks that a body with {@code Content-Encoding: gzip} starts with the gzip magic number, since browsers could not
 * decode the stored file otherwise.
 *
 * <p>Source: RFC 1952, section 2.3.
 */
final class EncodedBody {
    private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};

    private EncodedBody() {}

    /**
     * Checks the first bytes of the body if the file will be stored with {@code Content-Encoding: gzip}.
     *
     * @return a stream of the complete data
     * @throws HttpException 400 if the data is not gzip; an empty file is allowed
     */
    static InputStream checked(InputStream in, UploadMetadata file) throws IOException {
        String encoding = file.headers()
                .getOrDefault(StoredHeaders.CONTENT_ENCODING, ByteString.EMPTY)
                .toStringUtf8();
        if (!encoding.equalsIgnoreCase("gzip")) return in;
        byte[] prefix = in.readNBytes(GZIP_MAGIC.length);
        boolean isGzip = prefix.length == GZIP_MAGIC.length && prefix[0] == GZIP_MAGIC[0] && prefix[1] == GZIP_MAGIC[1];
        if (prefix.length > 0 && !isGzip) {
            throw new HttpException(
                    400,
                    "Content-Encoding is gzip, but the data is not compressed; nothing was stored; omit the header");
        }
        PushbackInputStream restored = new PushbackInputStream(in, GZIP_MAGIC.length);
        restored.unread(prefix);
        return restored;
    }
}
