package dev.kelpfs.core;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Message digests and MACs with algorithms that every Java platform provides. Instances are cloned from a prototype,
 * because looking up the provider costs more than hashing a small input. Thread-safe.
 */
public final class Hashes {
    private static final Map<String, MessageDigest> DIGESTS = new ConcurrentHashMap<>();
    private static final Map<String, Mac> MACS = new ConcurrentHashMap<>();

    private Hashes() {}

    /** Starts a SHA-256 digest. */
    public static MessageDigest sha256() {
        return start("SHA-256");
    }

    /**
     * Starts a digest with a standard algorithm name, such as {@code SHA-1}.
     *
     * @throws IllegalStateException if the Java runtime does not have the algorithm
     */
    public static MessageDigest start(String algorithm) {
        try {
            MessageDigest prototype = DIGESTS.get(algorithm);
            if (prototype == null) {
                prototype = MessageDigest.getInstance(algorithm);
                DIGESTS.put(algorithm, prototype);
            }
            try {
                return (MessageDigest) prototype.clone();
            } catch (CloneNotSupportedException e) {
                return MessageDigest.getInstance(algorithm);
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not support " + algorithm, e);
        }
    }

    /** Returns the HMAC-SHA256 (RFC 2104) of the concatenated parts. */
    public static byte[] hmacSha256(byte[] key, byte[]... parts) {
        return mac("HmacSHA256", key, parts);
    }

    /**
     * Returns the MAC of the concatenated parts, with a standard algorithm name such as {@code HmacSHA1}.
     *
     * @throws IllegalArgumentException if the key is empty
     * @throws IllegalStateException if the Java runtime does not have the algorithm
     */
    public static byte[] mac(String algorithm, byte[] key, byte[]... parts) {
        try {
            Mac mac = newMac(algorithm);
            mac.init(new SecretKeySpec(key, algorithm));
            for (byte[] part : parts) mac.update(part);
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support " + algorithm, e);
        }
    }

    private static Mac newMac(String algorithm) throws GeneralSecurityException {
        Mac prototype = MACS.get(algorithm);
        if (prototype == null) {
            prototype = Mac.getInstance(algorithm);
            // A key selects the provider, so that cloning does not modify the shared prototype.
            prototype.init(new SecretKeySpec(new byte[1], algorithm));
            MACS.put(algorithm, prototype);
        }
        try {
            return (Mac) prototype.clone();
        } catch (CloneNotSupportedException e) {
            return Mac.getInstance(algorithm);
        }
    }
}
