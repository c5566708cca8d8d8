package dev.kelpfs.cli.rules;

import java.util.Locale;
import java.util.Set;

/** The buckets under test, each with one feature or a combination. */
enum BucketKind {
    PLAIN("no features"),
    VERSIONED("versioning", Feature.VERSIONING),
    SUSPENDED("suspended versioning", Feature.VERSIONING, Feature.SUSPENSION),
    SSE_S3("default SSE-S3", Feature.SSE_S3),
    SSE_KMS("default SSE-KMS", Feature.SSE_KMS),
    SSE_C("an SSE-C object", Feature.SSE_C),
    LOCKED("Object Lock with default retention", Feature.VERSIONING, Feature.RETENTION),
    FULL("an exceeded quota", Feature.FULL_QUOTA),
    LIFECYCLE("lifecycle rules", Feature.LIFECYCLE),
    EVENTS("event notifications", Feature.EVENTS),
    COMBINED(
            "Object Lock, SSE-KMS, a quota, lifecycle rules and events together",
            Feature.VERSIONING,
            Feature.RETENTION,
            Feature.SSE_KMS,
            Feature.QUOTA,
            Feature.LIFECYCLE,
            Feature.EVENTS);

    enum Feature {
        VERSIONING,
        /** Versioning is suspended after the first objects were stored. */
        SUSPENSION,
        SSE_S3,
        SSE_KMS,
        /** The first objects are encrypted with a key that only the S3 client has. */
        SSE_C,
        RETENTION,
        /** A quota that is never reached. */
        QUOTA,
        /** A quota that the first objects exceed by far. */
        FULL_QUOTA,
        LIFECYCLE,
        EVENTS
    }

    final String title;
    private final Set<Feature> features;

    BucketKind(String title, Feature... features) {
        this.title = title;
        this.features = Set.of(features);
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    String bucket() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
