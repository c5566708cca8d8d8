package dev.kelpfs.chunks;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** AES-256 in CTR mode, the seekable cipher of server-side encryption. Stateless. Source: docs/protocol/s3.md, Encryption. */
public final class CounterMode {
    public static final int KEY_BYTES = 32;
    public static final int BLOCK_BYTES = 16;
    private static final BigInteger COUNTERS = BigInteger.ONE.shiftLeft(8 * BLOCK_BYTES);

    private CounterMode() {}

    /**
     * Returns a cipher positioned at an offset. The same cipher both encrypts and decrypts.
     *
     * @param iv the counter at offset 0
     */
    public static Cipher stream(byte[] key, byte[] iv, long offset) {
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
    public static byte[] counter(byte[] iv, long offset) {
        byte[] bytes = new BigInteger(1, iv)
                .add(BigInteger.valueOf(offset / BLOCK_BYTES))
                .mod(COUNTERS)
                .toByteArray();
        byte[] counter = new byte[BLOCK_BYTES];
        int count = Math.min(bytes.length, BLOCK_BYTES);
        System.arraycopy(bytes, bytes.length - count, counter, BLOCK_BYTES - count, count);
        return counter;
    }

    /** Encrypts or decrypts bytes in place. */
    public static void apply(Cipher cipher, byte[] bytes, int offset, int count) {
        try {
            cipher.update(bytes, offset, count, bytes, offset);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("in-place stream cipher update failed", e);
        }
    }
}
