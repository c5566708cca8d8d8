package dev.kelpfs.s3.signature;

import dev.kelpfs.http.HttpDates;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Parses the dates that clients sign: all HTTP formats, plus the email format with an offset,
 * {@code Tue, 27 Mar 2007 19:36:42 +0000}, which the AWS examples use. Stateless.
 *
 * <p>Source: RFC 9110, 5.6.7; https://docs.aws.amazon.com/AmazonS3/latest/API/RESTAuthentication.html.
 */
final class SignatureDates {
    /** Obsolete HTTP date formats (RFC 850 and asctime). Both are interpreted as UTC. */
    private static final List<DateTimeFormatter> OBSOLETE_FORMATS = List.of(
            DateTimeFormatter.ofPattern("EEEE, dd-MMM-yy HH:mm:ss 'GMT'", Locale.ENGLISH),
            DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ENGLISH));

    private SignatureDates() {}

    /** Parses a date; returns empty if no format matches. */
    static Optional<Instant> parse(String text) {
        Optional<Instant> standard = HttpDates.parse(text);
        if (standard.isPresent()) return standard;
        try {
            return Optional.of(OffsetDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant());
        } catch (DateTimeParseException e) {
            return OBSOLETE_FORMATS.stream()
                    .flatMap(form -> parse(text, form).stream())
                    .findFirst();
        }
    }

    private static Optional<Instant> parse(String text, DateTimeFormatter form) {
        try {
            return Optional.of(LocalDateTime.parse(text, form).toInstant(ZoneOffset.UTC));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
