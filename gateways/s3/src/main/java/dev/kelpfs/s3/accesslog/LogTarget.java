package dev.kelpfs.s3.accesslog;

import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.Set;

/**
 * Where the access log of a bucket goes: the document {@code BucketLoggingStatus}. Immutable.
 *
 * @param bucket that gets the log objects
 * @param prefix of their keys
 * @param names how their keys go on
 */
record LogTarget(String bucket, String prefix, Names names) {
    /** The name of the document. */
    static final String ROOT = "BucketLoggingStatus";
    /** All identities are of one account of AWS. */
    static final String ACCOUNT = "000000000000";

    private static final Set<String> KNOWN = Set.of("TargetBucket", "TargetPrefix", "TargetObjectKeyFormat");
    private static final String FORMAT = "TargetObjectKeyFormat";
    private static final DateTimeFormatter FOLDERS = DateTimeFormatter.ofPattern("uuuu/MM/dd/").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("uuuu-MM-dd-00-00-00-").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter SECOND = DateTimeFormatter.ofPattern("uuuu-MM-dd-HH-mm-ss-").withZone(ZoneOffset.UTC);

    /** How keys go on after the prefix. */
    enum Names {
        /** As {@link #SIMPLE}, which nobody asked for. */
        USUAL,
        /** With the time at which the object was written. */
        SIMPLE,
        /** In folders for account, region, bucket and day; the day is that of the requests. */
        BY_EVENT,
        /** In the same folders; the day is that on which the object was written. */
        BY_DELIVERY
    }

    /**
     * Reads the document; empty if it turns the log off.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if it is not valid, or asks for what is not built
     */
    static Optional<LogTarget> parse(byte[] document) {
        XmlElement status = XmlElement.parse(document, ROOT);
        if (status.children().isEmpty()) return Optional.empty();
        XmlElement log = status.child("LoggingEnabled").orElseThrow(S3Error.MALFORMED_XML::failure);
        if (log.child("TargetGrants").filter(grants -> !grants.children().isEmpty()).isPresent()) {
            throw S3Error.NOT_IMPLEMENTED.failure("TargetGrants are not supported; log objects belong to the target bucket's owner, so grant" + " read access in its policy");
        }
        for (XmlElement child : log.children()) {
            if (KNOWN.contains(child.name()) || child.name().equals("TargetGrants")) continue;
            throw S3Error.MALFORMED_XML.failure("unexpected element " + child.name() + " in LoggingEnabled");
        }
        String bucket = log.text("TargetBucket");
        if (bucket.isEmpty() || log.child("TargetPrefix").isEmpty()) {
            throw S3Error.MALFORMED_XML.failure("LoggingEnabled requires a TargetBucket and a TargetPrefix");
        }
        return Optional.of(new LogTarget(bucket, log.child("TargetPrefix").get().exactText(), names(log.child(FORMAT))));
    }

    private static Names names(Optional<XmlElement> format) {
        if (format.isEmpty()) return Names.USUAL;
        if (format.get().children().size() != 1) throw S3Error.MALFORMED_XML.failure(FORMAT + " must contain either SimplePrefix or PartitionedPrefix");
        XmlElement kind = format.get().children().getFirst();
        return switch (kind.name() + "/" + kind.text("PartitionDateSource")) {
            case "SimplePrefix/" -> Names.SIMPLE;
            case "PartitionedPrefix/EventTime" -> Names.BY_EVENT;
            case "PartitionedPrefix/DeliveryTime", "PartitionedPrefix/" -> Names.BY_DELIVERY;
            default -> throw S3Error.MALFORMED_XML.failure("PartitionDateSource must be EventTime or DeliveryTime");
        };
    }

    /** Writes the document. */
    String document() {
        XmlWriter xml = XmlWriter.document(ROOT).open("LoggingEnabled").text("TargetBucket", bucket).text("TargetPrefix", prefix);
        if (names != Names.USUAL) xml.open(FORMAT);
        switch (names) {
            case USUAL -> { }
            case SIMPLE -> xml.text("SimplePrefix", "");
            case BY_EVENT -> xml.open("PartitionedPrefix").text("PartitionDateSource", "EventTime");
            case BY_DELIVERY -> xml.open("PartitionedPrefix").text("PartitionDateSource", "DeliveryTime");
        }
        return xml.end();
    }

    /**
     * The key of a log object.
     *
     * @param source whose requests it has
     * @param now time at which it is written
     * @param unique tells it from others of the same second
     */
    String key(LogSource source, Instant now, String unique) {
        Instant day = source.day().atStartOfDay().toInstant(ZoneOffset.UTC);
        String folders = ACCOUNT + "/" + source.region() + "/" + source.bucket() + "/";
        return prefix + switch (names) {
            case USUAL, SIMPLE -> SECOND.format(now);
            case BY_EVENT -> folders + FOLDERS.format(day) + DAY.format(day);
            case BY_DELIVERY -> folders + FOLDERS.format(now) + SECOND.format(now);
        } + unique;
    }
}
