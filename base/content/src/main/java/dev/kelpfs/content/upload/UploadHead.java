package dev.kelpfs.content.upload;

import dev.kelpfs.content.HeaderText;
import dev.kelpfs.content.upload.UploadParser.MediaTypeRule;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.media.MediaType;
import dev.kelpfs.http.media.TypesByExtension;
import dev.kelpfs.http.multipart.FileFormRules;
import dev.kelpfs.http.multipart.PartHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.Locale;

/**
 * The metadata of an uploaded file.
 *
 * @param name file name, or empty if none
 * @param mime media type to store, or empty if none
 * @param encoding content encoding: {@link #GZIP}, any other {@code Content-Encoding} as received, or empty if none
 * @param expectedMd5 expected base64 MD5 of the uncompressed data, or empty if none
 */
public record UploadHead(String name, String mime, String encoding, String expectedMd5) {
    /** The gzip content encoding, which servers decompress for clients that do not accept it. */
    static final String GZIP = "gzip";

    private static final String OCTET_STREAM = "application/octet-stream";
    /** The default type sent by curl and wget; it carries no information about the file. */
    private static final String CLIENT_DEFAULT_TYPE = "application/x-www-form-urlencoded";

    /**
     * Returns the metadata of a raw upload. The name comes from {@code Content-Disposition}, falling back to the last
     * path component.
     */
    static UploadHead ofRaw(Request request, MediaTypeRule rule) {
        String disposition = request.header(HttpHeaderNames.CONTENT_DISPOSITION).orElse("");
        String given = disposition.contains("name=") ? nameIn(disposition) : "";
        String name = given.isEmpty() ? baseName(request.path()) : given;
        String type =
                HeaderText.fromWire(request.header(HttpHeaderNames.CONTENT_TYPE).orElse(""));
        if (type.equalsIgnoreCase(CLIENT_DEFAULT_TYPE)) type = "";
        if (type.isEmpty() && rule == MediaTypeRule.GUESSED)
            type = TypesByExtension.ofName(name).orElse("");
        String encoding =
                encoding(request.header(HttpHeaderNames.CONTENT_ENCODING).orElse(""));
        return new UploadHead(
                name,
                type,
                encoding,
                request.header(HttpHeaderNames.CONTENT_MD5).orElse(""));
    }

    /** Returns the metadata of a file in a form. */
    static UploadHead ofPart(Request request, PartHeaders part, String name, MediaTypeRule rule) {
        String type = HeaderText.fromWire(part.contentType().orElse(""));
        String mime = switch (rule) {
            case GUESSED -> partMime(type, TypesByExtension.ofName(name).orElse(""));
            case AS_SENT -> type;
            case OF_MANIFEST -> "";
        };
        FileFormRules.requireNoMetadata(part);
        String md5 = request.header(HttpHeaderNames.CONTENT_MD5)
                .filter(text -> !text.isEmpty())
                .or(part::contentMd5)
                .orElse("");
        // The form was parsed without being decompressed, so the request's Content-Encoding header also applies to the
        // file.
        String encoding = part.contentEncoding()
                .or(() -> request.header(HttpHeaderNames.CONTENT_ENCODING))
                .orElse("");
        return new UploadHead(name, mime, encoding(encoding), md5);
    }

    /** Returns whether the data is gzip-compressed. */
    public boolean compressed() {
        return encoding.equals(GZIP);
    }

    static String encoding(String header) {
        return switch (header.strip().toLowerCase(Locale.ROOT)) {
            case "", "identity" -> "";
            case "gzip", "x-gzip" -> GZIP;
            default -> header.strip();
        };
    }

    /**
     * Chooses the media type to store for a form part.
     *
     * @param guess the type derived from the file extension, or empty if none
     */
    static String partMime(String given, String guess) {
        if (!given.isEmpty() && !given.equals(OCTET_STREAM) && !given.equals(guess)) return given;
        return guess.equals(OCTET_STREAM) ? "" : guess;
    }

    private static String nameIn(String disposition) {
        int end = disposition.indexOf(';');
        String type = (end < 0 ? disposition : disposition.substring(0, end)).strip();
        boolean typeless = type.isEmpty() || type.indexOf('=') >= 0;
        if (!typeless && !type.startsWith("attachment") && !type.startsWith("inline")) return "";
        try {
            MediaType parsed =
                    MediaType.parse(typeless ? "inline" + (type.isEmpty() ? "" : ";") + disposition : disposition);
            return baseName(parsed.parameter("filename")
                    .or(() -> parsed.parameter("name"))
                    .orElse(""));
        } catch (MediaType.MalformedException e) {
            return "";
        }
    }

    /** Returns the last component of a client-supplied file name, splitting on slashes and backslashes. */
    static String baseName(String fileName) {
        int end = fileName.length();
        while (end > 0 && isSlash(fileName.charAt(end - 1))) end--;
        int start = end;
        while (start > 0 && !isSlash(fileName.charAt(start - 1))) start--;
        return fileName.substring(start, end);
    }

    private static boolean isSlash(char c) {
        return c == '/' || c == '\\';
    }
}
