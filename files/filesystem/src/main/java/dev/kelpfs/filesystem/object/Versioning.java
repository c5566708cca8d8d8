package dev.kelpfs.filesystem.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;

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

    public static Versioning of(Entry bucket) {
        if (bucket.getExtendedOrDefault(LOCK_ATTRIBUTE, ByteString.EMPTY)
                .toStringUtf8()
                .equals(ENABLED.status)) return ENABLED;
        String stored = bucket.getExtendedOrDefault(ATTRIBUTE, ByteString.EMPTY).toStringUtf8();
        if (stored.equals(ENABLED.status)) return ENABLED;
        return stored.isEmpty() ? OFF : SUSPENDED;
    }
}
