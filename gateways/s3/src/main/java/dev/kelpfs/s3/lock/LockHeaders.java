package dev.kelpfs.s3.lock;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.object.ObjectLock;
import dev.kelpfs.filesystem.object.Retention;
import dev.kelpfs.filesystem.object.Versioning;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.wire.filer.Entry;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The Object Lock headers of requests and responses. */
public final class LockHeaders {
    private static final String MODE = "x-amz-object-lock-mode";
    private static final String UNTIL = "x-amz-object-lock-retain-until-date";
    private static final String HOLD = "x-amz-object-lock-legal-hold";

    private LockHeaders() {}

    /**
     * Parses the headers of an upload.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidArgument, or InvalidRequest if the bucket does not have Object
     *     Lock enabled
     */
    public static ObjectLock parse(HttpHeaders headers, Entry bucket, Instant now) {
        Optional<String> mode = Optional.ofNullable(headers.get(MODE));
        Optional<String> until = Optional.ofNullable(headers.get(UNTIL));
        Optional<String> hold = Optional.ofNullable(headers.get(HOLD));
        if (mode.isEmpty() && until.isEmpty() && hold.isEmpty())
            return new ObjectLock(Optional.empty(), Optional.empty());
        requireLock(bucket);
        if (mode.isPresent() != until.isPresent()) {
            throw S3Error.INVALID_ARGUMENT.failure(UNTIL + " and " + MODE + " must both be supplied");
        }
        Optional<Retention> retention = mode.map(name -> LockDocuments.requireFuture(
                new Retention(
                        Retention.Mode.of(name)
                                .orElseThrow(() -> S3Error.INVALID_ARGUMENT.failure("Unknown wormMode directive.")),
                        LockDocuments.time(until.orElseThrow())
                                .orElseThrow(() -> S3Error.INVALID_ARGUMENT.failure(
                                        UNTIL + " must be a timestamp such as 2030-12-31T00:00:00Z"))),
                now));
        return new ObjectLock(retention, hold.map(LockHeaders::isOn));
    }

    private static boolean isOn(String status) {
        if (status.equals("ON") || status.equals("OFF")) return status.equals("ON");
        throw S3Error.INVALID_ARGUMENT.failure("Legal Hold must be either of 'ON' or 'OFF'");
    }

    /**
     * Checks that a bucket has Object Lock enabled.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidRequest if it does not
     */
    public static void requireLock(Entry bucket) {
        if (bucket.containsExtended(Versioning.LOCK_ATTRIBUTE)) return;
        throw S3Error.INVALID_REQUEST.failure("Bucket is missing Object Lock Configuration");
    }

    /** Returns the response headers that report a lock state. */
    public static Map<String, String> of(ObjectLock lock) {
        Map<String, String> headers = new LinkedHashMap<>();
        lock.retention().ifPresent(each -> {
            headers.put("x-amz-object-lock-mode", each.mode().name());
            headers.put("x-amz-object-lock-retain-until-date", XmlResponses.time(each.until()));
        });
        lock.hold().ifPresent(isOn -> headers.put("x-amz-object-lock-legal-hold", isOn ? "ON" : "OFF"));
        return headers;
    }

    /**
     * Returns the versioning attributes for a new bucket.
     *
     * @param lockEnabled the value of the {@code x-amz-bucket-object-lock-enabled} header
     */
    public static Map<String, ByteString> atCreation(String lockEnabled) {
        if (lockEnabled.isEmpty() || lockEnabled.equalsIgnoreCase("false")) return Map.of();
        if (!lockEnabled.equalsIgnoreCase("true")) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "x-amz-bucket-object-lock-enabled must be true or false, got " + lockEnabled);
        }
        ByteString enabled = ByteString.copyFromUtf8(Versioning.ENABLED.status());
        return Map.of(Versioning.ATTRIBUTE, enabled, Versioning.LOCK_ATTRIBUTE, enabled);
    }
}
