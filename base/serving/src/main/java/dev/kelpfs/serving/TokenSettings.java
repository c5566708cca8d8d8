package dev.kelpfs.serving;

/**
 * The keys of one kind of tokens.
 *
 * @param writeKey key of tokens for writes and deletions; empty if no tokens are required
 * @param writeSeconds how long such a token is valid; 0 for ever
 * @param readKey key of tokens for reads; empty if no tokens are required
 * @param readSeconds how long such a token is valid; 0 for ever
 */
public record TokenSettings(String writeKey, int writeSeconds, String readKey, int readSeconds) {
    static final int WRITE_SECONDS = 10;
    static final int READ_SECONDS = 60;

    /** No keys. */
    public static final TokenSettings NONE = of("", "");

    public TokenSettings {
        if (writeSeconds < 0 || readSeconds < 0) {
            throw new IllegalArgumentException("expires_after_seconds must not be negative, got " + writeSeconds + " for writes and " + readSeconds + " for reads");
        }
    }

    /** Keys with the default validity of tokens. */
    public static TokenSettings of(String writeKey, String readKey) {
        return new TokenSettings(writeKey, WRITE_SECONDS, readKey, READ_SECONDS);
    }

    /** Shows whether keys are set, but not their values. */
    @Override
    public String toString() {
        return "TokenSettings[writeKey " + (writeKey.isEmpty() ? "unset" : "set")
                + ", readKey " + (readKey.isEmpty() ? "unset" : "set") + "]";
    }
}
