package dev.kelpfs.migrate;

import java.time.Instant;
import java.util.Map;

/**
 * An object version or delete marker, as a listing describes it.
 *
 * @param id {@code null} for an unversioned object
 * @param etag without quotes; empty for a marker
 */
record Version(String bucket, String key, String id, boolean isMarker, Instant modified, String etag, long bytes) {
    static final String NULL = "null";

    /** Returns a request for the object, without naming this version. */
    Call toKey(String method) {
        return Call.of(method, bucket + "/" + key);
    }

    Call request(String method) {
        return toKey(method).parameter("versionId", id);
    }

    /**
     * Returns the headers that make Kelp keep this version's identity.
     *
     * @param order the position in the object's history, which differs from the time if versions share theirs
     * @param source the {@link Endpoint#address} of the store that has this version
     */
    Map<String, String> importHeaders(Instant order, String source) {
        return Map.of(
                Call.IMPORT,
                "true",
                Call.IMPORT_SOURCE,
                source,
                Call.IMPORT + "-version-id",
                id,
                Call.IMPORT + "-time",
                modified.toString(),
                Call.IMPORT + "-order",
                order.toString(),
                Call.IMPORT + "-etag",
                etag);
    }

    @Override
    public String toString() {
        return bucket + "/" + key + (id.equals(NULL) ? "" : " (version " + id + ")");
    }
}
