package dev.kelpfs.s3.protocol;

import dev.kelpfs.http.Response;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;

/** Creates XML responses. */
public final class XmlResponses {
    private static final int MILLIS_DIGITS = 3;
    /**
     * Timestamp formatter. Twice as fast as a pattern-based one, which matters because every object in a listing has a
     * timestamp.
     */
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(MILLIS_DIGITS).toFormatter(Locale.ROOT);

    private XmlResponses() {}

    public static Response of(XmlWriter document) {
        return of(200, document);
    }

    public static Response of(int status, XmlWriter document) {
        return Response.of(status).header("Content-Type", "application/xml").body(document.end());
    }

    /** Formats a timestamp for XML documents, in UTC with millisecond precision. */
    public static String time(Instant time) {
        return TIME.format(time);
    }
}
