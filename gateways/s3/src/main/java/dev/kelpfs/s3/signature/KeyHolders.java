package dev.kelpfs.s3.signature;

import dev.kelpfs.identity.Identities.KeyHolder;

/** Looks up the owners of access keys. Thread-safe. */
public interface KeyHolders {
    /**
     * Returns the owner of an access key.
     *
     * @param sessionToken empty for a user's key
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidAccessKeyId, InvalidToken or ExpiredToken
     */
    KeyHolder find(String accessKeyId, String sessionToken);

    /** Records that a request was signed with this key. */
    void recordUse(KeyHolder holder);

    /**
     * Returns whether this gateway currently knows an access key.
     *
     * @param sessionToken empty for a user's key
     */
    boolean isKnown(String accessKeyId, String sessionToken);
}
