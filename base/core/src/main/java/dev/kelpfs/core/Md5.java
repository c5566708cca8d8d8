package dev.kelpfs.core;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** MD5, which the protocols use as a checksum, not for security. Safe for all threads. */
public final class Md5 {
    /** Never updated. A copy of it costs less than a search through the providers of the Java runtime. */
    private static final MessageDigest EMPTY = fromProvider();

    private Md5() {}

    /** A new digest of nothing, for one thread. */
    public static MessageDigest start() {
        try {
            return (MessageDigest) EMPTY.clone();
        } catch (CloneNotSupportedException notByThisProvider) {
            return fromProvider();
        }
    }

    /** The 16 bytes of the digest. */
    public static byte[] of(byte[] bytes) {
        return start().digest(bytes);
    }

    private static MessageDigest fromProvider() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("MD5 is unavailable, although every Java platform must provide it", missing);
        }
    }
}
