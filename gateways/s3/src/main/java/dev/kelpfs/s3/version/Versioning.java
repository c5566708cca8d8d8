package dev.kelpfs.s3.version;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.wire.filer.Entry;
import java.util.Map;

/** Whether a bucket keeps the versions of its objects. */
public enum Versioning {
    /** Never enabled: each object has one version, without an id. */
    OFF(""),
    /** Each write creates a version. */
    ENABLED("Enabled"),
    /** Each write replaces the version with the id {@code null}; all others stay. */
    SUSPENDED("Suspended");

    /** Attribute of the bucket with the state. */
    public static final String ATTRIBUTE = "Seaweed-X-Amz-Versioning";
    /** Attribute of buckets with object lock, which always keep versions. */
    public static final String LOCK_ATTRIBUTE = "Seaweed-X-Amz-Object-Lock-Enabled";

    private final String status;

    Versioning(String status) {
        this.status = status;
    }

    /** The name in documents and in the attribute; empty for {@link #OFF}. */
    public String status() {
        return status;
    }

    /** The attributes of a new bucket. @param lockEnabled value of the header {@code x-amz-bucket-object-lock-enabled} */
    public static Map<String, ByteString> atCreation(String lockEnabled) {
        if (lockEnabled.isEmpty() || lockEnabled.equalsIgnoreCase("false")) return Map.of();
        if (!lockEnabled.equalsIgnoreCase("true")) {
            throw S3Error.INVALID_ARGUMENT.failure("x-amz-bucket-object-lock-enabled must be true or false, got " + lockEnabled);
        }
        ByteString enabled = ByteString.copyFromUtf8(ENABLED.status);
        return Map.of(ATTRIBUTE, enabled, LOCK_ATTRIBUTE, enabled);
    }

    public static Versioning of(Entry bucket) {
        if (bucket.getExtendedOrDefault(LOCK_ATTRIBUTE, ByteString.EMPTY).toStringUtf8().equals(ENABLED.status)) return ENABLED;
        String stored = bucket.getExtendedOrDefault(ATTRIBUTE, ByteString.EMPTY).toStringUtf8();
        if (stored.equals(ENABLED.status)) return ENABLED;
        return stored.isEmpty() ? OFF : SUSPENDED;
    }
}
