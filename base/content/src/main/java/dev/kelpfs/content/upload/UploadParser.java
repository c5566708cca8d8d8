package dev.kelpfs.content.upload;

import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.multipart.Boundary;
import dev.kelpfs.http.multipart.FileFormRules;
import dev.kelpfs.http.multipart.MultipartLimits;
import dev.kelpfs.http.multipart.MultipartParts;
import dev.kelpfs.http.multipart.MultipartReader;
import dev.kelpfs.http.multipart.PartHeaders;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Extracts the file from an upload body into memory. In a form, the file is the part with a file name, or the first
 * part if none has one.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file.
 */
public final class UploadParser {
    static final MultipartLimits LIMITS = MultipartLimits.defaults();

    private UploadParser() {}

    /**
     * Parses an in-memory body without copying it. May be called from any thread.
     *
     * @param body the body; the caller retains ownership, and the returned file is a view of it
     * @throws HttpException 400 for a form without parts
     * @throws IOException for a form with multiple files, or with {@linkplain FileFormRules fields} that would have no
     *     effect
     */
    public static UploadedFile inMemory(Request request, UploadFormat format, MediaTypeRule rule, ByteBuf body)
            throws IOException {
        return switch (format) {
            case UploadFormat.Raw _ -> new UploadedFile(UploadHead.ofRaw(request, rule), buffers(body));
            case UploadFormat.Multipart(var boundary) -> {
                MultipartParts parts = new MultipartParts(body, boundary, LIMITS);
                MultipartParts.Part file = parts.next().orElseThrow(UploadParser::noPart);
                Optional<String> name = file.headers().fileName();
                if (name.isEmpty()) FileFormRules.requireOtherField(file.headers());
                for (Optional<MultipartParts.Part> next = parts.next(); next.isPresent(); next = parts.next()) {
                    PartHeaders headers = next.get().headers();
                    if (name.isPresent()) FileFormRules.requireNoFile(headers);
                    else FileFormRules.requireOtherField(headers);
                    if (headers.fileName().isEmpty()) continue;
                    name = headers.fileName();
                    file = next.get();
                }
                yield new UploadedFile(
                        UploadHead.ofPart(request, file.headers(), name.orElse(""), rule), buffers(file.data()));
            }
        };
    }

    /**
     * Reads a streamed body. Intended for virtual threads.
     *
     * @param buffers destination for the data; the returned file is a view of them
     * @throws HttpException 400 for a form without parts, or a file that exceeds the buffers' limit
     * @throws UploadBuffers.BusyException if no memory is available
     */
    public static UploadedFile streamed(Request request, UploadFormat format, MediaTypeRule rule, UploadBuffers buffers)
            throws IOException, InterruptedException, UploadBuffers.BusyException {
        return switch (format) {
            case UploadFormat.Raw _ -> {
                buffers.readAll(request.body());
                yield new UploadedFile(UploadHead.ofRaw(request, rule), buffers.data());
            }
            case UploadFormat.Multipart(var boundary) -> {
                PartHeaders file = readFile(request, boundary, buffers);
                yield new UploadedFile(
                        UploadHead.ofPart(request, file, file.fileName().orElse(""), rule), buffers.data());
            }
        };
    }

    private static PartHeaders readFile(Request request, Boundary boundary, UploadBuffers buffers)
            throws IOException, InterruptedException, UploadBuffers.BusyException {
        MultipartReader parts = new MultipartReader(request.body(), boundary, LIMITS);
        PartHeaders file = parts.nextPart().orElseThrow(UploadParser::noPart);
        if (file.fileName().isEmpty()) FileFormRules.requireOtherField(file);
        buffers.readAll(parts);
        for (Optional<PartHeaders> next = parts.nextPart(); next.isPresent(); next = parts.nextPart()) {
            if (file.fileName().isPresent()) FileFormRules.requireNoFile(next.get());
            else FileFormRules.requireOtherField(next.get());
            if (next.get().fileName().isEmpty()) continue;
            file = next.get();
            buffers.clear();
            buffers.readAll(parts);
        }
        return file;
    }

    private static HttpException noPart() {
        return new HttpException(400, "the multipart body has no parts; expected a part containing the file");
    }

    private static List<ByteBuffer> buffers(ByteBuf data) {
        return data.isReadable() ? List.of(data.nioBuffer()) : List.of();
    }

    /** Selects the media type that is stored with an uploaded file. */
    public enum MediaTypeRule {
        /** Stores the type sent by the client, or guesses it from the file extension if none was sent. */
        GUESSED,

        /** Stores exactly the type in the request. Used when another server replicates a stored file. */
        AS_SENT,

        /**
         * For chunk manifests. Stores no type for a multipart upload, because the part's type describes the manifest rather
         * than the file. The type of a raw body is stored as is.
         */
        OF_MANIFEST
    }
}
