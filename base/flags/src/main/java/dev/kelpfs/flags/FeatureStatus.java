package dev.kelpfs.flags;

/** The support status of a flag's feature. */
public sealed interface FeatureStatus {
    /** The feature is supported, and the flag takes effect. */
    record Supported() implements FeatureStatus {}

    /**
     * The flag is accepted for compatibility but has no effect yet. Setting it logs a message at startup.
     *
     * @param what describes the missing feature and the fallback behavior; appended to the log message
     */
    record Ignored(String what) implements FeatureStatus {}

    /**
     * The flag is accepted for compatibility, but Kelp does not need it. Setting it logs a message.
     *
     * @param why describes what Kelp does regardless of the value; a lower-case clause without a final period
     */
    record Unneeded(String why) implements FeatureStatus {}

    /**
     * The flag enables a security feature that is not supported yet; setting it prevents startup.
     *
     * @param what describes the missing feature and the alternative; appended to the error message
     */
    record Rejected(String what) implements FeatureStatus {}
}
