package dev.kelpfs.filesystem.encryption;

import dev.kelpfs.chunks.CounterMode;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** AES-256 primitives: authenticated GCM for wrapping keys, and key commitments. Stateless. */
final class Aes {
    static final int KEY_BYTES = CounterMode.KEY_BYTES;
    static final int BLOCK_BYTES = CounterMode.BLOCK_BYTES;
    static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private Aes() {}

    /**
     * Encrypts and authenticates data.
     *
     * @param associated additional authenticated data, which is not encrypted but must match on decryption
     */
    static byte[] seal(byte[] key, byte[] nonce, byte[] plain, byte[] associated) {
        try {
            return authenticated(Cipher.ENCRYPT_MODE, key, nonce, associated).doFinal(plain);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM must support AES", e);
        }
    }

    /**
     * Decrypts and verifies data.
     *
     * @throws GeneralSecurityException if it was not produced by {@link #seal} with this key and associated data
     */
    static byte[] open(byte[] key, byte[] nonce, byte[] sealed, byte[] associated) throws GeneralSecurityException {
        return authenticated(Cipher.DECRYPT_MODE, key, nonce, associated).doFinal(sealed);
    }

    private static Cipher authenticated(int mode, byte[] key, byte[] nonce, byte[] associated)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(associated);
        return cipher;
    }

    /** Returns a commitment that binds a key to an IV, so that a wrong key is detected. */
    static byte[] commitment(byte[] key, byte[] iv, String algorithm) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            mac.update(iv);
            return mac.doFinal(algorithm.getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM must support HmacSHA256", e);
        }
    }
}
