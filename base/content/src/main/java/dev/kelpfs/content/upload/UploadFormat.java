package dev.kelpfs.content.upload;

import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.media.MediaType;
import dev.kelpfs.http.multipart.Boundary;
import dev.kelpfs.http.multipart.MultipartException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;

/**
 * The format of an upload's body.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file. A body labeled as a url-encoded form is treated as a raw
 * file, because {@code curl --data-binary @file} and {@code wget --body-file} use that type by default. (SeaweedFS
 * parses it for fields, stores nothing, and returns 201.) A multipart form is also recognized on PUT, as sent by
 * {@code curl -X PUT -F}. (SeaweedFS stores the form itself as the file.)
 */
public sealed interface UploadFormat {
    /** The media type of a form. */
    String FORM = "multipart/form-data";

    /** A multipart form with the file in one of its parts. */
    record Multipart(Boundary boundary) implements UploadFormat {}

    /** The body is the file. */
    record Raw() implements UploadFormat {}

    /**
     * Determines the format from the method and content type.
     *
     * @throws MultipartException if a form's boundary is missing or invalid
     * @throws HttpException 400 if the type is malformed
     */
    static UploadFormat of(Request request) throws MultipartException {
        String contentType = request.headers().get(HttpHeaderNames.CONTENT_TYPE);
        boolean post = HttpMethod.POST.equals(request.method());
        if (contentType == null || contentType.isEmpty()) {
            if (!post) return new Raw();
            throw new HttpException(
                    400,
                    "POST requires a Content-Type: either multipart/form-data with a boundary, or the type of the"
                            + " raw file in the body; PUT may omit it");
        }
        if (isBare(contentType)) return new Raw();
        if (Boundary.isForm(contentType) && (post || contentType.regionMatches(true, 0, FORM, 0, FORM.length()))) {
            return new Multipart(Boundary.ofContentType(contentType));
        }
        try {
            MediaType.parse(contentType);
            return new Raw();
        } catch (MediaType.MalformedException e) {
            throw new HttpException(400, "malformed Content-Type: " + e.getMessage());
        }
    }

    /**
     * Fast path: returns whether the content type is a plain, non-form {@code type/subtype} without parameters, as in
     * nearly all uploads.
     */
    private static boolean isBare(String contentType) {
        int slash = -1;
        for (int i = 0; i < contentType.length(); i++) {
            char c = contentType.charAt(i);
            boolean word = (c >= 'a' && c <= 'z')
                    || (c >= 'A' && c <= 'Z')
                    || (c >= '0' && c <= '9')
                    || c == '-'
                    || c == '.'
                    || c == '+';
            if (c == '/' && slash < 0) slash = i;
            else if (!word) return false;
        }
        return slash > 0 && slash < contentType.length() - 1 && !Boundary.isForm(contentType);
    }
}
