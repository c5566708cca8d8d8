package dev.kelpfs.s3.lock;

import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Optional;

/** The time until which a version must be retained. */
public record Retention(Mode mode, Instant until) {
    /** Determines who can end a retention period early. */
    public enum Mode {
        /** Callers with the bypass permission can end it. */
        GOVERNANCE,
        /** The retention period cannot be shortened by any user. */
        COMPLIANCE;

        static Optional<Mode> of(String name) {
            return Arrays.stream(values())
                    .filter(mode -> mode.name().equals(name))
                    .findFirst();
        }
    }

    /**
     * Parses a {@code Retention} document.
     *
     * @return the retention, or empty for an empty document, which removes it
     * @throws dev.kelpfs.s3.protocol.S3Exception MalformedXML, or InvalidArgument if the date is in the past
     */
    public static Optional<Retention> parse(byte[] document, Instant now) {
        XmlElement retention = XmlElement.parse(document, "Retention");
        if (retention.children().isEmpty()) return Optional.empty();
        Mode mode = Mode.of(retention.text("Mode")).orElseThrow(S3Error.MALFORMED_XML::failure);
        Instant until = time(retention.text("RetainUntilDate")).orElseThrow(S3Error.MALFORMED_XML::failure);
        return Optional.of(new Retention(mode, until).requireFuture(now));
    }

    /** Parses an ISO 8601 timestamp. */
    static Optional<Instant> time(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    Retention requireFuture(Instant now) {
        if (until.isAfter(now)) return this;
        throw S3Error.INVALID_ARGUMENT.failure("The retain until date must be in the future!");
    }

    public XmlWriter document() {
        return XmlWriter.document("Retention")
                .text("Mode", mode.name())
                .text("RetainUntilDate", XmlResponses.time(until));
    }

    /**
     * Checks that this retention may be changed. Extending it is always allowed; any other change requires the bypass
     * permission, which does not apply to {@link Mode#COMPLIANCE}.
     *
     * @param next the new retention, or empty to remove it
     * @throws dev.kelpfs.s3.protocol.S3Exception AccessDenied
     */
    public void requireChange(Optional<Retention> next, Instant now, boolean mayBypass) {
        boolean isExtension = next.filter(each -> each.mode == mode && !each.until.isBefore(until))
                .isPresent();
        if (!isExtension && protects(now, mayBypass)) throw ObjectLock.denied();
    }

    boolean protects(Instant now, boolean mayBypass) {
        return until.isAfter(now) && (mode == Mode.COMPLIANCE || !mayBypass);
    }
}
