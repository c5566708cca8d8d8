package dev.kelpfs.s3.lock;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.lock.Retention.Mode;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * A bucket's default retention, applied to new versions that are uploaded without an explicit retention. Exactly one of
 * days and years is nonzero.
 */
public record DefaultRetention(Mode mode, int days, int years) {
    private static final String MODE = "Lock-Default-Mode";
    private static final String DAYS = "Lock-Default-Days";
    private static final String YEARS = "Lock-Default-Years";
    private static final int MAX_DAYS = 36_500;
    private static final int MAX_YEARS = 100;

    /**
     * Parses an {@code ObjectLockConfiguration} document.
     *
     * @return the default retention, or empty if the document only enables Object Lock
     * @throws dev.kelpfs.s3.protocol.S3Exception MalformedXML or InvalidRetentionPeriod
     */
    public static Optional<DefaultRetention> parse(byte[] document) {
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

    /** Returns a bucket's default retention, if any. */
    public static Optional<DefaultRetention> of(Entry bucket) {
        return Mode.of(text(bucket, MODE))
                .map(mode -> new DefaultRetention(mode, number(bucket, DAYS), number(bucket, YEARS)))
                .filter(each -> each.days > 0 || each.years > 0);
    }

    private static int number(Entry bucket, String name) {
        String text = text(bucket, name);
        return text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : 0;
    }

    private static String text(Entry bucket, String name) {
        return bucket.getExtendedOrDefault(name, ByteString.EMPTY).toStringUtf8();
    }

    /** Replaces a bucket's default retention. */
    public static void put(Entry.Builder bucket, Optional<DefaultRetention> retention) {
        List.of(MODE, DAYS, YEARS).forEach(bucket::removeExtended);
        if (retention.isEmpty()) return;
        bucket.putExtended(MODE, ByteString.copyFromUtf8(retention.get().mode.name()));
        if (retention.get().days > 0)
            bucket.putExtended(DAYS, ByteString.copyFromUtf8(Integer.toString(retention.get().days)));
        if (retention.get().years > 0)
            bucket.putExtended(YEARS, ByteString.copyFromUtf8(Integer.toString(retention.get().years)));
    }

    /** Returns the setting as an {@code ObjectLockConfiguration} document. */
    public static XmlWriter document(Optional<DefaultRetention> setting) {
        XmlWriter xml = XmlWriter.document("ObjectLockConfiguration").text("ObjectLockEnabled", "Enabled");
        setting.ifPresent(each -> {
            xml.open("Rule").open("DefaultRetention").text("Mode", each.mode.name());
            xml.text(each.days > 0 ? "Days" : "Years", Math.max(each.days, each.years))
                    .close()
                    .close();
        });
        return xml;
    }

    /** Applies this retention to a new version, unless its upload specified one. */
    public Entry protect(Entry version, Instant created) {
        ObjectLock lock = ObjectLock.of(version);
        if (lock.retention().isPresent()) return version;
        Instant until =
                created.atOffset(ZoneOffset.UTC).plusDays(days).plusYears(years).toInstant();
        return new ObjectLock(Optional.of(new Retention(mode, until)), lock.hold()).putInto(version);
    }
}
