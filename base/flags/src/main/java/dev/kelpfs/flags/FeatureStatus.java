package dev.kelpfs.flags;

/** The support status of a flag's feature. */
public sealed interface FeatureStatus {
    /** The value is used. */
    record Supported() implements FeatureStatus {}

    /**
     * The flag is accepted for compatibility but has no effect yet. Setting it logs a message at startup.
     *
     * @param what the missing feature and the fallback behavior, phrased as the end of a sentence
     */
    record Ignored(String what) implements FeatureStatus {}

    /**
     * The flag is accepted for compatibility, but Kelp does not need it. Setting it logs a message.
     *
     * @param why the behavior that applies regardless of the value, as a sentence with no leading capital or final
     *     period
     */
    record Unneeded(String why) implements FeatureStatus {}

    /**
     * The flag enables a security feature that is not supported yet; setting it prevents startup.
     *
     * @param what the missing feature and the alternative, phrased as the end of a sentence
     */
    record Rejected(String what) implements FeatureStatus {}
}
