package dev.kelpfs.s3.signature;

import dev.kelpfs.core.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;

/** Computes HMAC-SHA-256 and SHA-256 over strings that hold one character per byte. */
final class Hmac {

    private Hmac() {}

    static byte[] of(byte[] key, String text) {
        return Hashes.hmacSha256(key, text.getBytes(StandardCharsets.ISO_8859_1));
    }

    static String hex(byte[] key, String text) {
        return HexFormat.of().formatHex(of(key, text));
    }

    /** Returns an HMAC-SHA-1 in Base64, for Signature Version 2. */
    static String sha1Base64(String secret, String text) {
        return Base64.getEncoder()
                .encodeToString(Hashes.mac(
                        "HmacSHA1",
                        secret.getBytes(StandardCharsets.UTF_8),
                        text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    static String sha256Hex(String text) {
        return HexFormat.of().formatHex(Hashes.sha256().digest(text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** Compares two strings in constant time. */
    static boolean isSame(String expected, String sent) {
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.ISO_8859_1), sent.getBytes(StandardCharsets.ISO_8859_1));
    }
}
