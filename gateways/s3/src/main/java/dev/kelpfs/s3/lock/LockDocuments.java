package dev.kelpfs.s3.lock;

import dev.kelpfs.filesystem.object.DefaultRetention;
import dev.kelpfs.filesystem.object.Retention;
import dev.kelpfs.filesystem.object.Retention.Mode;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** The XML documents of Object Lock. Stateless. */
public final class LockDocuments {
    private static final int MAX_DAYS = 36_500;
    private static final int MAX_YEARS = 100;

    private LockDocuments() {}

    /**
     * Parses an {@code ObjectLockConfiguration} document.
     *
     * @return the default retention, or empty if the document only enables Object Lock
     * @throws dev.kelpfs.s3.protocol.S3Exception MalformedXML or InvalidRetentionPeriod
     */
    public static Optional<DefaultRetention> parseDefault(byte[] document) {
        XmlElement configuration = XmlElement.parse(document, "ObjectLockConfiguration");
        if (!configuration.text("ObjectLockEnabled").equals("Enabled")) throw S3Error.MALFORMED_XML.failure();
        Optional<XmlElement> rule = configuration.child("Rule");
        if (rule.isEmpty()) return Optional.empty();
        XmlElement retention = rule.get().child("DefaultRetention").orElseThrow(S3Error.MALFORMED_XML::failure);
        Mode mode = Mode.of(retention.text("Mode")).orElseThrow(S3Error.MALFORMED_XML::failure);
        if (retention.child("Days").isPresent() == retention.child("Years").isPresent()) {
            throw S3Error.MALFORMED_XML.failure("a default retention must have either Days or Years");
        }
        return Optional.of(
                new DefaultRetention(mode, period(retention, "Days", MAX_DAYS), period(retention, "Years", MAX_YEARS)));
    }

    private static int period(XmlElement retention, String name, int max) {
        if (retention.child(name).isEmpty()) return 0;
        String text = retention.text(name);
        if (!text.matches("-?[0-9]{1,18}")) throw S3Error.MALFORMED_XML.failure(name + " must be a number");
        long number = Long.parseLong(text);
        if (number >= 1 && number <= max) return (int) number;
        throw S3Error.INVALID_RETENTION_PERIOD.failure(name + " must be from 1 to " + max + ", got " + text);
    }

    /** Returns the setting as an {@code ObjectLockConfiguration} document. */
    public static XmlWriter document(Optional<DefaultRetention> setting) {
        XmlWriter xml = XmlWriter.document("ObjectLockConfiguration").text("ObjectLockEnabled", "Enabled");
        setting.ifPresent(each -> {
            xml.open("Rule").open("DefaultRetention").text("Mode", each.mode().name());
            xml.text(each.days() > 0 ? "Days" : "Years", Math.max(each.days(), each.years()))
                    .close()
                    .close();
        });
        return xml;
    }

    /**
     * Parses a {@code Retention} document.
     *
     * @return the retention, or empty for an empty document, which removes it
     * @throws dev.kelpfs.s3.protocol.S3Exception MalformedXML, or InvalidArgument if the date is in the past
     */
    public static Optional<Retention> parseRetention(byte[] document, Instant now) {
        XmlElement retention = XmlElement.parse(document, "Retention");
        if (retention.children().isEmpty()) return Optional.empty();
        Mode mode = Mode.of(retention.text("Mode")).orElseThrow(S3Error.MALFORMED_XML::failure);
        Instant until = time(retention.text("RetainUntilDate")).orElseThrow(S3Error.MALFORMED_XML::failure);
        return Optional.of(requireFuture(new Retention(mode, until), now));
    }

    /** Parses an ISO 8601 timestamp. */
    static Optional<Instant> time(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    static Retention requireFuture(Retention retention, Instant now) {
        if (retention.until().isAfter(now)) return retention;
        throw S3Error.INVALID_ARGUMENT.failure("The retain until date must be in the future!");
    }

    /** Returns a {@code Retention} document. */
    public static XmlWriter document(Retention retention) {
        return XmlWriter.document("Retention")
                .text("Mode", retention.mode().name())
                .text("RetainUntilDate", XmlResponses.time(retention.until()));
    }
}
