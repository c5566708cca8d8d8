package dev.kelpfs.serving;

/**
 * The keys for one type of token.
 *
 * @param writeKey the key for write and delete tokens; empty if none are required
 * @param writeSeconds write token lifetime; 0 means no expiry
 * @param readKey the key for read tokens; empty if none are required
 * @param readSeconds read token lifetime; 0 means no expiry
 */
public record TokenSettings(String writeKey, int writeSeconds, String readKey, int readSeconds) {
    static final int WRITE_SECONDS = 10;
    static final int READ_SECONDS = 60;

    /** No keys. */
    public static final TokenSettings NONE = of("", "");

    public TokenSettings {
        if (writeSeconds < 0 || readSeconds < 0) {
            throw new IllegalArgumentException("expires_after_seconds must not be negative, got " + writeSeconds
                    + " for writes and " + readSeconds + " for reads");
        }
    }

    /** Returns settings with the default token lifetimes. */
    public static TokenSettings of(String writeKey, String readKey) {
        return new TokenSettings(writeKey, WRITE_SECONDS, readKey, READ_SECONDS);
    }

    /** Shows whether keys are set, but not their values. */
    @Override
    public String toString() {
        return "TokenSettings[writeKey " + (writeKey.isEmpty() ? "unset" : "set") + ", readKey "
                + (readKey.isEmpty() ? "unset" : "set") + "]";
    }
}
