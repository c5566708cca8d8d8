package dev.kelpfs.master.http;

import dev.kelpfs.http.BodyReader;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.multipart.Boundary;
import dev.kelpfs.http.multipart.FileFormRules;
import dev.kelpfs.http.multipart.MultipartLimits;
import dev.kelpfs.http.multipart.MultipartReader;
import dev.kelpfs.http.multipart.PartHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/**
 * The file in an upload request. For a multipart form, this is the part with a file name, or else the first part; for
 * any other content type, it is the whole body.
 *
 * @param name the last component of the client-supplied file name
 * @param mime the content type as received, one char per byte, or empty if none
 * @param encoding the {@code Content-Encoding} as received, or empty if none
 * @param md5 the expected MD5 of the content as received, or empty to skip the check
 * @param content the content, which can be read only once
 */
record SubmittedFile(String name, String mime, String encoding, String md5, BodyReader content) {
    private static final String FORM_FIELDS = "application/x-www-form-urlencoded";
    private static final String DEFAULT_FILE_NAME = "submit";
    /** Maximum size of an unnamed part, which is buffered while the following parts are read. */
    private static final int MAX_UNNAMED_PART_BYTES = 1 << 20;

    private static final int BUFFER_BYTES = 16 << 10;

    /**
     * Reads the body up to the start of the file content.
     *
     * @throws IOException if the body is malformed or truncated
     * @throws HttpException 400 if the body cannot contain a file
     */
    static SubmittedFile of(Request request) throws IOException {
        String type = request.header(HttpHeaderNames.CONTENT_TYPE).orElse("");
        if (type.isEmpty()) throw new HttpException(400, "request Content-Type isn't multipart/form-data");
        if (Boundary.isForm(type)) return ofForm(request, Boundary.ofContentType(type));
        if (type.regionMatches(true, 0, FORM_FIELDS, 0, FORM_FIELDS.length())) {
            throw new HttpException(
                    400,
                    "a body of type " + FORM_FIELDS
                            + " cannot contain a file; send it as multipart/form-data (curl -F file=@name) or with the"
                            + " file's Content-Type");
        }
        PartHeaders headers = PartHeaders.of(request.header(HttpHeaderNames.CONTENT_DISPOSITION)
                .map(text -> Map.of("content-disposition", text))
                .orElse(Map.of()));
        String encoding = request.header(HttpHeaderNames.CONTENT_ENCODING).orElse("");
        return new SubmittedFile(
                headers.fileName().orElse(DEFAULT_FILE_NAME), type, encoding, md5(request, headers), request.body());
    }

    private static SubmittedFile ofForm(Request request, Boundary boundary) throws IOException {
        MultipartReader parts = new MultipartReader(request.body(), boundary, MultipartLimits.defaults());
        PartHeaders first = parts.nextPart()
                .orElseThrow(() ->
                        new HttpException(400, "the multipart body has no parts; expected a part containing the file"));
        if (first.fileName().isPresent()) return ofPart(request, first, onlyFile(parts));
        FileFormRules.requireOtherField(first);
        byte[] unnamedPart = readUnnamedPart(parts);
        for (Optional<PartHeaders> next = parts.nextPart(); next.isPresent(); next = parts.nextPart()) {
            if (next.get().fileName().isPresent()) return ofPart(request, next.get(), onlyFile(parts));
            FileFormRules.requireOtherField(next.get());
        }
        ByteBuffer left = ByteBuffer.wrap(unnamedPart);
        return ofPart(request, first, target -> take(left, target));
    }

    private static SubmittedFile ofPart(Request request, PartHeaders headers, BodyReader content) {
        FileFormRules.requireNoMetadata(headers);
        String encoding = headers.contentEncoding()
                .or(() -> request.header(HttpHeaderNames.CONTENT_ENCODING))
                .orElse("");
        return new SubmittedFile(
                headers.fileName().orElse(""),
                headers.contentType().orElse(""),
                encoding,
                md5(request, headers),
                content);
    }

    /**
     * Returns a reader for the current part. Before signaling EOF, the reader validates the remaining parts, so that a
     * second file is rejected rather than silently dropped.
     */
    private static BodyReader onlyFile(MultipartReader parts) {
        return target -> {
            int bytes = parts.read(target);
            if (bytes != BodyReader.END) return bytes;
            for (Optional<PartHeaders> next = parts.nextPart(); next.isPresent(); next = parts.nextPart()) {
                FileFormRules.requireNoFile(next.get());
            }
            return BodyReader.END;
        };
    }

    private static byte[] readUnnamedPart(BodyReader part) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        while (part.read(buffer) != BodyReader.END) {
            bytes.write(buffer.array(), 0, buffer.position());
            buffer.clear();
            if (bytes.size() > MAX_UNNAMED_PART_BYTES) {
                throw new HttpException(
                        400,
                        "the first form part has no file name and exceeds " + MAX_UNNAMED_PART_BYTES
                                + " bytes; give the file a name (filename=\"...\" in its Content-Disposition)");
            }
        }
        return bytes.toByteArray();
    }

    private static int take(ByteBuffer from, ByteBuffer into) {
        if (!into.hasRemaining()) return 0;
        int bytes = Math.min(from.remaining(), into.remaining());
        if (bytes == 0) return BodyReader.END;
        into.put(from.slice(from.position(), bytes));
        from.position(from.position() + bytes);
        return bytes;
    }

    private static String md5(Request request, PartHeaders headers) {
        return request.header("Content-MD5")
                .filter(text -> !text.isEmpty())
                .or(headers::contentMd5)
                .orElse("");
    }
}
