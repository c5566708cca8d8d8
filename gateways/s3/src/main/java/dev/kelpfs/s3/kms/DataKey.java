package dev.kelpfs.s3.kms;

/**
 * A key that wraps object keys.
 *
 * @param bytes the 32-byte plaintext key, held only in memory
 * @param wrapped the encrypted form that is stored
 */
public record DataKey(byte[] bytes, WrappedKey wrapped) {
    /** Omits the key to keep it out of logs. */
    @Override
    public String toString() {
        return "DataKey[" + wrapped + "]";
    }
}
