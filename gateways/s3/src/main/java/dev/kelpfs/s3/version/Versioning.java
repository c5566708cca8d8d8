package dev.kelpfs.s3.version;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.wire.filer.Entry;
import java.util.Map;

/** A bucket's versioning state. */
public enum Versioning {
    /** Never enabled: each object has a single version with no ID. */
    OFF(""),
    /** Every write creates a new version. */
    ENABLED("Enabled"),
    /** Every write replaces the version with the ID {@code null}; all others are kept. */
    SUSPENDED("Suspended");

    /** The bucket attribute that holds the state. */
    public static final String ATTRIBUTE = "Seaweed-X-Amz-Versioning";
    /** The attribute that marks buckets with Object Lock, which are always versioned. */
    public static final String LOCK_ATTRIBUTE = "Seaweed-X-Amz-Object-Lock-Enabled";

    private final String status;

    Versioning(String status) {
        this.status = status;
    }

    /** Returns the name used in documents and in the attribute, which is empty for {@link #OFF}. */
    public String status() {
        return status;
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
        ByteString enabled = ByteString.copyFromUtf8(ENABLED.status);
        return Map.of(ATTRIBUTE, enabled, LOCK_ATTRIBUTE, enabled);
    }

    public static Versioning of(Entry bucket) {
        if (bucket.getExtendedOrDefault(LOCK_ATTRIBUTE, ByteString.EMPTY)
                .toStringUtf8()
                .equals(ENABLED.status)) return ENABLED;
        String stored = bucket.getExtendedOrDefault(ATTRIBUTE, ByteString.EMPTY).toStringUtf8();
        if (stored.equals(ENABLED.status)) return ENABLED;
        return stored.isEmpty() ? OFF : SUSPENDED;
    }
}
