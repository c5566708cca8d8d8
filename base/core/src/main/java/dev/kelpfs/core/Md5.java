package dev.kelpfs.core;

import java.security.MessageDigest;

/** MD5, which the protocols use as a checksum rather than for security. Thread-safe. */
public final class Md5 {

    private Md5() {}

    /** Returns a new, empty digest. The digest is not thread-safe. */
    public static MessageDigest start() {
        return Hashes.start("MD5");
    }

    /** Returns the 16-byte digest of the data. */
    public static byte[] of(byte[] bytes) {
        return start().digest(bytes);
    }
}
