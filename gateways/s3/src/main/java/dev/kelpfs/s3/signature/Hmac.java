package dev.kelpfs.s3.signature;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes HMAC-SHA-256 and SHA-256 over strings that hold one character per byte. */
final class Hmac {
    private static final String ALGORITHM = "HmacSHA256";
    /**
     * Prototype that is cloned for each use, because the provider lookup is slower than computing a signature. Never
     * mutated.
     */
    private static final Mac MAC = newMac();

    private static final MessageDigest SHA_256 = newSha256();

    private Hmac() {}

    private static Mac newMac() {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(new byte[1], ALGORITHM));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM must support " + ALGORITHM, e);
        }
    }

    static byte[] of(byte[] key, String text) {
        try {
            Mac mac = (Mac) MAC.clone();
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac.doFinal(text.getBytes(StandardCharsets.ISO_8859_1));
        } catch (GeneralSecurityException | CloneNotSupportedException e) {
            throw new IllegalStateException("every JVM must support " + ALGORITHM, e);
        }
    }

    static String hex(byte[] key, String text) {
        return HexFormat.of().formatHex(of(key, text));
    }

    /** Returns an HMAC-SHA-1 in Base64, for Signature Version 2. */
    static String sha1Base64(String secret, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
            return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM must support HmacSHA1", e);
        }
    }

    static MessageDigest sha256() {
        try {
            return (MessageDigest) SHA_256.clone();
        } catch (CloneNotSupportedException e) {
            return newSha256();
        }
    }

    private static MessageDigest newSha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM must support SHA-256", e);
        }
    }

    static String sha256Hex(String text) {
        return HexFormat.of().formatHex(sha256().digest(text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** Compares two strings in constant time. */
    static boolean isSame(String expected, String sent) {
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.ISO_8859_1), sent.getBytes(StandardCharsets.ISO_8859_1));
    }
}
