package dev.kelpfs.content.upload;

import dev.kelpfs.http.BodyReader;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.multipart.MultipartReader;
import dev.kelpfs.http.multipart.PartHeaders;
import java.io.IOException;
import java.util.Optional;

/**
 * The file in an upload body, exposed as a stream for servers that split it into chunks. Confined to one virtual
 * thread.
 *
 * @param data the file content
 */
public record UploadStream(UploadHead head, BodyReader data) {
    /**
     * Opens the stream. In a form, skips to the first part with a file name.
     *
     * @throws HttpException 400 if no form part has a file name
     */
    public static UploadStream open(Request request, UploadFormat format, MediaTypeRule rule) throws IOException {
        return switch (format) {
            case UploadFormat.Raw _ -> new UploadStream(UploadHead.ofRaw(request, rule), request.body());
            case UploadFormat.Multipart(var boundary) -> {
                MultipartReader parts = new MultipartReader(request.body(), boundary, UploadParser.LIMITS);
                PartHeaders file = nextNamed(parts)
                        .orElseThrow(() -> new HttpException(
                                400,
                                "no form part has a file name; expected a part containing the file;"
                                        + " nothing was stored"));
                yield new UploadStream(
                        UploadHead.ofPart(request, file, file.fileName().orElse(""), rule), parts);
            }
        };
    }

    /** Skips to the next part with a file name, or returns empty if there is none. */
    static Optional<PartHeaders> nextNamed(MultipartReader parts) throws IOException {
        Optional<PartHeaders> next = parts.nextPart();
        while (next.isPresent() && next.get().fileName().isEmpty()) next = parts.nextPart();
        return next;
    }
}
