package dev.kelpfs.content;

import dev.kelpfs.http.Response;
import dev.kelpfs.http.media.TypesByExtension;
import io.netty.util.AsciiString;

/** Sets the response headers that describe a file being read. Thread-safe. */
public final class ContentHeaders {
    private static final AsciiString LAST_MODIFIED = AsciiString.cached("Last-Modified");
    private static final AsciiString ACCEPT_RANGES = AsciiString.cached("Accept-Ranges");
    private static final AsciiString BYTES = AsciiString.cached("bytes");
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("Content-Type");
    private static final AsciiString CONTENT_DISPOSITION = AsciiString.cached("Content-Disposition");
    private static final long LAST_DATE_EPOCH_SECONDS = 253_402_300_799L;
    private static final String OCTET_STREAM = "application/octet-stream";
    private static final HttpDateCache DATES = new HttpDateCache();

    private ContentHeaders() {}

    /** Sets {@code Last-Modified}, unless the time is 0 or after the year 9999. */
    public static void lastModified(Response response, long epochSeconds) {
        if (epochSeconds == 0 || epochSeconds > LAST_DATE_EPOCH_SECONDS) return;
        response.header(LAST_MODIFIED, DATES.text(epochSeconds));
    }

    /**
     * Sets {@code Content-Type}, {@code Accept-Ranges}, {@code Content-Disposition} and any header overrides from the
     * query. An existing disposition is kept.
     *
     * @param name the file name, or empty if none
     * @param mime the stored media type; if empty or {@code application/octet-stream}, the type is derived from the
     *     file extension; failing that, the header is left unset and {@link RangeResponses} sniffs the content
     */
    public static void typeAndName(Response response, String name, String mime, ResponseOptions options) {
        String type = mime.isEmpty() || mime.startsWith(OCTET_STREAM)
                ? TypesByExtension.ofName(name).orElse("")
                : mime;
        if (!type.isEmpty()) response.header(CONTENT_TYPE, HeaderText.toWire(type));
        response.header(ACCEPT_RANGES, BYTES);
        options.applyTo(response);
        if (!name.isEmpty() && response.header(CONTENT_DISPOSITION).isEmpty()) {
            response.header(CONTENT_DISPOSITION, ContentDisposition.of(options.attachment(), name));
        }
    }
}
