package dev.kelpfs.s3.monitoring;

import dev.kelpfs.s3.monitoring.LogDelivery.LogSource;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.Set;

/**
 * The destination of a bucket's access log, as given by the {@code BucketLoggingStatus} document. Immutable.
 *
 * @param bucket the bucket that receives the log objects
 * @param prefix the key prefix of the log objects
 * @param keyFormat the format of the rest of the key
 */
record LogTarget(String bucket, String prefix, KeyFormat keyFormat) {
    /** The document's root element. */
    static final String ROOT = "BucketLoggingStatus";
    /** The single AWS account ID used for all identities. */
    static final String ACCOUNT = "000000000000";

    private static final Set<String> KNOWN_ELEMENTS = Set.of("TargetBucket", "TargetPrefix", "TargetObjectKeyFormat");
    private static final String FORMAT = "TargetObjectKeyFormat";
    private static final DateTimeFormatter FOLDERS =
            DateTimeFormatter.ofPattern("uuuu/MM/dd/").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("uuuu-MM-dd-00-00-00-").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter SECOND =
            DateTimeFormatter.ofPattern("uuuu-MM-dd-HH-mm-ss-").withZone(ZoneOffset.UTC);

    /** The format of a log object's key after the prefix. */
    enum KeyFormat {
        /** No format was specified; behaves like {@link #SIMPLE}. */
        DEFAULT,
        /** Not partitioned; the key contains the time at which the log object was written. */
        SIMPLE,
        /** Partitioned by account, region, bucket and the date of the requests. */
        BY_EVENT,
        /** Partitioned like {@link #BY_EVENT}, but by the date on which the object was written. */
        BY_DELIVERY
    }

    /**
     * Parses the document. Returns empty if it disables logging.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if it is invalid or uses an unsupported feature
     */
    static Optional<LogTarget> parse(byte[] document) {
        XmlElement status = XmlElement.parse(document, ROOT);
        if (status.children().isEmpty()) return Optional.empty();
        XmlElement log = status.child("LoggingEnabled").orElseThrow(S3Error.MALFORMED_XML::failure);
        if (log.child("TargetGrants")
                .filter(grants -> !grants.children().isEmpty())
                .isPresent()) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "TargetGrants are not supported; log objects belong to the target bucket's owner, so grant"
                            + " read access in its policy");
        }
        for (XmlElement child : log.children()) {
            if (KNOWN_ELEMENTS.contains(child.name()) || child.name().equals("TargetGrants")) continue;
            throw S3Error.MALFORMED_XML.failure("unexpected element " + child.name() + " in LoggingEnabled");
        }
        String bucket = log.text("TargetBucket");
        if (bucket.isEmpty() || log.child("TargetPrefix").isEmpty()) {
            throw S3Error.MALFORMED_XML.failure("LoggingEnabled requires a TargetBucket and a TargetPrefix");
        }
        return Optional.of(
                new LogTarget(bucket, log.child("TargetPrefix").get().exactText(), keyFormat(log.child(FORMAT))));
    }

    private static KeyFormat keyFormat(Optional<XmlElement> format) {
        if (format.isEmpty()) return KeyFormat.DEFAULT;
        if (format.get().children().size() != 1)
            throw S3Error.MALFORMED_XML.failure(FORMAT + " must contain either SimplePrefix or PartitionedPrefix");
        XmlElement kind = format.get().children().getFirst();
        return switch (kind.name() + "/" + kind.text("PartitionDateSource")) {
            case "SimplePrefix/" -> KeyFormat.SIMPLE;
            case "PartitionedPrefix/EventTime" -> KeyFormat.BY_EVENT;
            case "PartitionedPrefix/DeliveryTime", "PartitionedPrefix/" -> KeyFormat.BY_DELIVERY;
            default -> throw S3Error.MALFORMED_XML.failure("PartitionDateSource must be EventTime or DeliveryTime");
        };
    }

    /** Serializes this target as an XML document. */
    String document() {
        XmlWriter xml = XmlWriter.document(ROOT)
                .open("LoggingEnabled")
                .text("TargetBucket", bucket)
                .text("TargetPrefix", prefix);
        if (keyFormat != KeyFormat.DEFAULT) xml.open(FORMAT);
        switch (keyFormat) {
            case DEFAULT -> {}
            case SIMPLE -> xml.text("SimplePrefix", "");
            case BY_EVENT -> xml.open("PartitionedPrefix").text("PartitionDateSource", "EventTime");
            case BY_DELIVERY -> xml.open("PartitionedPrefix").text("PartitionDateSource", "DeliveryTime");
        }
        return xml.end();
    }

    /**
     * Returns the key for a log object.
     *
     * @param source the source of the logged requests
     * @param now the time at which the object is written
     * @param unique a suffix that distinguishes objects written in the same second
     */
    String key(LogSource source, Instant now, String unique) {
        Instant day = source.day().atStartOfDay().toInstant(ZoneOffset.UTC);
        String folders = ACCOUNT + "/" + source.region() + "/" + source.bucket() + "/";
        return prefix
                + switch (keyFormat) {
                    case DEFAULT, SIMPLE -> SECOND.format(now);
                    case BY_EVENT -> folders + FOLDERS.format(day) + DAY.format(day);
                    case BY_DELIVERY -> folders + FOLDERS.format(now) + SECOND.format(now);
                }
                + unique;
    }
}
