package dev.kelpfs.core;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** MD5, which the protocols use as a checksum rather than for security. Thread-safe. */
public final class Md5 {
    /** Prototype digest that is only ever cloned, because cloning is cheaper than a security provider lookup. */
    private static final MessageDigest EMPTY = fromProvider();

    private Md5() {}

    /** Returns a new, empty digest. The digest is not thread-safe. */
    public static MessageDigest start() {
        try {
            return (MessageDigest) EMPTY.clone();
        } catch (CloneNotSupportedException e) {
            return fromProvider();
        }
    }

    /** Returns the 16-byte digest of the data. */
    public static byte[] of(byte[] bytes) {
        return start().digest(bytes);
    }

    private static MessageDigest fromProvider() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("MD5 is unavailable, although every Java platform must provide it", e);
        }
    }
}
