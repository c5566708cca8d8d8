package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.content.HeaderText;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.multipart.FileFormRules;
import dev.kelpfs.http.multipart.PartHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

/**
 * The metadata of an uploaded file.
 *
 * @param mime the media type, or empty if unknown
 * @param md5 the expected content digest, or empty if none
 * @param headers headers to store with the file, keyed by extended attribute name
 */
record UploadMetadata(String mime, ByteString md5, Map<String, ByteString> headers) {
    /** Empty metadata. */
    static final UploadMetadata UNKNOWN = new UploadMetadata("", ByteString.EMPTY, Map.of());

    private static final String OCTET_STREAM = "application/octet-stream";
    /** The default Content-Type sent by curl and wget. It is treated as an unknown media type. */
    private static final String CLIENT_DEFAULT_TYPE = "application/x-www-form-urlencoded";

    private static final int MD5_BYTES = 16;

    /** Returns the metadata of a file sent as the entire request body. */
    static UploadMetadata ofBody(Request request) {
        return of(
                request,
                request.header(HttpHeaderNames.CONTENT_TYPE).orElse(""),
                request.header(HttpHeaderNames.CONTENT_ENCODING).orElse(""),
                request.header(HttpHeaderNames.CONTENT_MD5).orElse(""));
    }

    /** Returns the metadata of a file sent in a form. */
    static UploadMetadata ofPart(Request request, PartHeaders part) {
        FileFormRules.requireNoMetadata(part);
        String md5 = part.contentMd5()
                .or(() -> request.header(HttpHeaderNames.CONTENT_MD5))
                .orElse("");
        // The form was not decompressed, so the request's Content-Encoding also applies to the file.
        String encoding = part.contentEncoding()
                .or(() -> request.header(HttpHeaderNames.CONTENT_ENCODING))
                .orElse("");
        return of(request, part.contentType().orElse(""), encoding, md5);
    }

    private static UploadMetadata of(Request request, String type, String encoding, String md5) {
        Map<String, ByteString> headers = new HashMap<>(StoredHeaders.of(request));
        String lower = encoding.toLowerCase(Locale.ROOT);
        if (!lower.isEmpty() && !lower.equals("identity"))
            headers.put(StoredHeaders.CONTENT_ENCODING, ByteString.copyFromUtf8(encoding));
        boolean unknown = type.equals(OCTET_STREAM) || type.equals(CLIENT_DEFAULT_TYPE);
        return new UploadMetadata(unknown ? "" : HeaderText.fromWire(type), digest(md5), headers);
    }

    /**
     * Verifies the content digest.
     *
     * @throws HttpException 400 on a mismatch
     */
    void check(ByteString received) {
        if (md5.isEmpty() || md5.equals(received)) return;
        throw new HttpException(
                400,
                "Content-MD5 mismatch: expected " + hex(md5) + ", computed " + hex(received)
                        + "; nothing was stored; retry the upload");
    }

    /** Parses a digest in Base64, as specified by HTTP, or in hex. */
    private static ByteString digest(String text) {
        if (text.isEmpty()) return ByteString.EMPTY;
        try {
            byte[] digest = text.length() == 2 * MD5_BYTES
                    ? HexFormat.of().parseHex(text)
                    : Base64.getDecoder().decode(text);
            if (digest.length == MD5_BYTES) return ByteString.copyFrom(digest);
        } catch (IllegalArgumentException e) {
            // Fall through to the error below.
        }
        throw new HttpException(400, "Content-MD5 must be 16 bytes in base64 or hex, got \"" + text + "\"");
    }

    private static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }
}
