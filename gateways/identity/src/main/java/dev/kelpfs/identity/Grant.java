package dev.kelpfs.identity;

import dev.kelpfs.identity.policy.Wildcards;
import java.util.Optional;

/**
 * A permission granted to an identity, such as {@code Read}, {@code Write:pictures}, {@code Admin:team-*} or
 * {@code Read:pictures/2026/*}. Immutable.
 *
 * @param resource empty for all buckets; otherwise a bucket, or a bucket and key pattern in which {@code *} matches any
 *     text and {@code ?} one character
 */
record Grant(ActionKind kind, String resource) {
    /** Parses the configuration file syntax. Returns empty for an unknown action, which grants nothing. */
    static Optional<Grant> parse(String text) {
        int colon = text.indexOf(':');
        String name = colon < 0 ? text : text.substring(0, colon);
        return ActionKind.of(name).map(kind -> new Grant(kind, colon < 0 ? "" : text.substring(colon + 1)));
    }

    /**
     * Returns whether this grant allows an action.
     *
     * @param key empty for operations on the bucket itself
     */
    boolean allows(ActionKind requested, String bucket, String key) {
        if (kind != requested && kind != ActionKind.ADMIN) return false;
        if (resource.isEmpty()) return true;
        if (bucket.isEmpty()) return false;
        return resource.equals(bucket)
                || (key.isEmpty()
                        ? resource.indexOf('/') < 0 && Wildcards.matches(resource, bucket)
                        : Wildcards.matches(resource, bucket + "/" + key));
    }
}
