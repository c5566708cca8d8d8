package dev.kelpfs.content.upload;

import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.media.MalformedMediaTypeException;
import dev.kelpfs.http.media.MediaType;
import dev.kelpfs.http.multipart.Boundary;
import dev.kelpfs.http.multipart.MultipartException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;

/**
 * The format of an upload's body.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file. A body that calls itself a url-encoded form is a file like any
 * other: {@code curl --data-binary @file} and {@code wget --body-file} send files so when they are told no type. (SeaweedFS
 * looks for fields in it, stores nothing, and answers 201.) A form is a form with PUT too, as {@code curl -X PUT -F} sends it. (
 * SeaweedFS stores the form as the file.)
 */
public sealed interface UploadFormat {
    /** The media type of a form. */
    String FORM = "multipart/form-data";

    /** A form, one part of which is the file. */
    record Multipart(Boundary boundary) implements UploadFormat {}

    /** The body is the file. */
    record Raw() implements UploadFormat {}

    /**
     * Determines the format from method and content type.
     *
     * @throws MultipartException if the boundary of a form is missing or invalid
     * @throws HttpException 400 if the type is malformed
     */
    static UploadFormat of(Request request) throws MultipartException {
        String contentType = request.headers().get(HttpHeaderNames.CONTENT_TYPE);
        boolean post = HttpMethod.POST.equals(request.method());
        if (contentType == null || contentType.isEmpty()) {
            if (!post) return new Raw();
            throw new HttpException(400, "POST requires a Content-Type: either multipart/form-data with a boundary, or the type of the" + " raw file in the body; PUT may omit it");
        }
        if (isBare(contentType)) return new Raw();
        if (Boundary.isForm(contentType) && (post || contentType.regionMatches(true, 0, FORM, 0, FORM.length()))) {
            return new Multipart(Boundary.ofContentType(contentType));
        }
        try {
            MediaType.parse(contentType);
            return new Raw();
        } catch (MalformedMediaTypeException malformed) {
            throw new HttpException(400, "malformed Content-Type: " + malformed.getMessage());
        }
    }

    /** Whether this is a type without parameters, as in nearly all uploads. */
    private static boolean isBare(String contentType) {
        int slash = -1;
        for (int i = 0; i < contentType.length(); i++) {
            char c = contentType.charAt(i);
            boolean word = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
                    || c == '-' || c == '.' || c == '+';
            if (c == '/' && slash < 0) slash = i;
            else if (!word) return false;
        }
        return slash > 0 && slash < contentType.length() - 1 && !Boundary.isForm(contentType);
    }
}
