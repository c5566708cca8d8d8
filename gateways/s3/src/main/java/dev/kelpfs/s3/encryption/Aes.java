package dev.kelpfs.s3.encryption;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** AES-256 primitives: seekable CTR mode for content, and authenticated GCM for wrapping keys. Stateless. */
final class Aes {
    static final int KEY_BYTES = 32;
    static final int BLOCK_BYTES = 16;
    static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final BigInteger COUNTERS = BigInteger.ONE.shiftLeft(8 * BLOCK_BYTES);

    private Aes() {}

    /**
     * Returns a cipher positioned at an offset. The same cipher both encrypts and decrypts.
     *
     * @param iv the counter at offset 0
     */
    static Cipher stream(byte[] key, byte[] iv, long offset) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(counter(iv, offset)));
            cipher.update(new byte[(int) (offset % BLOCK_BYTES)]);
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM must support AES", e);
        }
    }

    /**
     * Returns the counter for the block that contains an offset.
     *
     * @param iv the counter at offset 0
     */
    static byte[] counter(byte[] iv, long offset) {
        byte[] bytes = new BigInteger(1, iv)
                .add(BigInteger.valueOf(offset / BLOCK_BYTES))
                .mod(COUNTERS)
                .toByteArray();
        byte[] counter = new byte[BLOCK_BYTES];
        int count = Math.min(bytes.length, BLOCK_BYTES);
        System.arraycopy(bytes, bytes.length - count, counter, BLOCK_BYTES - count, count);
        return counter;
    }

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
