package dev.kelpfs.s3.monitoring;

import com.google.protobuf.ByteString;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.policy.Policy;
import dev.kelpfs.identity.policy.Policy.Decision;
import dev.kelpfs.identity.policy.PolicyRequest;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.object.ObjectWriter;
import dev.kelpfs.s3.object.UploadAttributes;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.setting.PolicyHandlers;
import dev.kelpfs.wire.filer.Entry;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Writes log objects to target buckets that permit it. Thread-safe. */
final class LogDelivery {
    /** The service principal, as it appears in bucket policies. */
    private static final String SERVICE = "logging.s3.amazonaws.com";

    private final ObjectTree objects;
    private final ObjectWriter writer;
    private final UploadAttributes attributes;
    private final Encryption encryption;
    private final InstantSource clock;
    private final RandomGenerator random;

    LogDelivery(
            ObjectTree objects,
            ObjectWriter writer,
            UploadAttributes attributes,
            Encryption encryption,
            InstantSource clock,
            RandomGenerator random) {
        this.objects = objects;
        this.writer = writer;
        this.attributes = attributes;
        this.encryption = encryption;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Returns the target bucket for log objects.
     *
     * @param key the key of a log object
     * @param source the name of the bucket being logged
     * @param owner the owner of the source bucket
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidTargetBucketForLogging if the target is missing, has a
     *     different owner or does not allow log delivery
     */
    static Entry require(ObjectTree objects, String target, String key, String source, String owner)
            throws IOException {
        Entry bucket = objects.findBucket(target)
                .filter(found -> ObjectAttributes.owner(found).equals(owner))
                .orElseThrow(() -> S3Error.INVALID_TARGET_FOR_LOGGING.failure(
                        "The target bucket for logging does not exist, or is not owned by you: " + target));
        if (isAllowed(bucket, key, source, owner)) return bucket;
        throw S3Error.INVALID_TARGET_FOR_LOGGING.failure("Bucket " + target + " must grant s3:PutObject to the service "
                + SERVICE + " in its policy, or WRITE to the log delivery group in its ACL (log-delivery-write)");
    }

    private static boolean isAllowed(Entry target, String key, String source, String owner) {
        ByteString policy = target.getExtendedOrDefault(PolicyHandlers.ATTRIBUTE, ByteString.EMPTY);
        Map<String, List<String>> keys = Map.of(
                "aws:sourcearn",
                List.of("arn:aws:s3:::" + source),
                "aws:sourceaccount",
                List.of(owner, LogTarget.ACCOUNT),
                "aws:securetransport",
                List.of("true"),
                "aws:principalisawsservice",
                List.of("true"));
        PolicyRequest request = new PolicyRequest(
                List.of(SERVICE),
                "s3:PutObject",
                "arn:aws:s3:::" + target.getName() + "/" + key,
                name -> keys.getOrDefault(name, List.of()));
        return switch (policy.isEmpty()
                ? Decision.NONE
                : Policy.stored(policy.toStringUtf8(), problem -> {}).decide(request)) {
            case ALLOW -> true;
            case DENY -> false;
            case NONE ->
                ObjectAttributes.rules(target)
                        .effective(ObjectAttributes.acl(target))
                        .allowsLogDelivery();
        };
    }

    /**
     * Writes the lines as one log object.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the target bucket rejects it
     */
    void write(LogSource source, byte[] lines) throws IOException {
        LogTarget target = LogTarget.parse(source.target().toByteArray()).orElseThrow(S3Error.MALFORMED_XML::failure);
        byte[] unique = new byte[Long.BYTES];
        random.nextBytes(unique);
        String key = target.key(
                source, clock.instant(), HexFormat.of().withUpperCase().formatHex(unique));
        Entry bucket = require(objects, target.bucket(), key, source.bucket(), source.owner());
        Identity owner = Identity.of("log delivery", new Identity.Account(source.owner(), source.owner()), List.of());
        Map<String, ByteString> all = attributes.of(EmptyHttpHeaders.INSTANCE, owner, target.bucket());
        writer.write(
                new ObjectAddress(target.bucket(), key),
                new ByteArrayInputStream(lines),
                lines.length,
                "text/plain",
                encryption.forObject(EmptyHttpHeaders.INSTANCE, bucket),
                () -> all,
                current -> {});
    }

    /**
     * The grouping key for access log records; all records in a log object share it.
     *
     * @param bucket the bucket that was accessed
     * @param owner the ID of the account that owns the bucket
     * @param region the bucket's region
     * @param target the {@link LogTarget} document
     * @param day the UTC date of the requests
     */
    record LogSource(String bucket, String owner, String region, ByteString target, LocalDate day) {}
}
