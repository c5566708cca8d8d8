package dev.kelpfs.chunks;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts chunks with AES-256-GCM and a per-chunk key, which is stored in the entry ({@code cipher_key}) and never
 * seen by volume servers. The stored layout is nonce (12 bytes), ciphertext, tag (16 bytes), with no associated data.
 *
 * <p>Source: docs/protocol/chunks.md, Encryption.
 */
final class ChunkCipher {
    /** Number of bytes that encryption adds to a chunk. */
    static final int OVERHEAD_BYTES = 12 + 16;

    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private ChunkCipher() {}

    static byte[] newKey(SecureRandom random) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return key;
    }

    static byte[] encrypt(byte[] content, byte[] key, SecureRandom random) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] stored = new byte[content.length + OVERHEAD_BYTES];
        System.arraycopy(nonce, 0, stored, 0, NONCE_BYTES);
        try {
            cipher(Cipher.ENCRYPT_MODE, key, nonce).doFinal(content, 0, content.length, stored, NONCE_BYTES);
            return stored;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support AES-GCM encryption", e);
        }
    }

    /**
     * Decrypts a stored chunk.
     *
     * @throws IOException if the key is wrong or the data is corrupt
     */
    static byte[] decrypt(byte[] stored, byte[] key) throws IOException {
        if (stored.length < OVERHEAD_BYTES) {
            throw new IOException(
                    "encrypted chunk too short: expected at least " + OVERHEAD_BYTES + " bytes, got " + stored.length);
        }
        byte[] nonce = new byte[NONCE_BYTES];
        System.arraycopy(stored, 0, nonce, 0, NONCE_BYTES);
        try {
            return cipher(Cipher.DECRYPT_MODE, key, nonce).doFinal(stored, NONCE_BYTES, stored.length - NONCE_BYTES);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("data was modified or encrypted with a different key", e);
        }
    }

    private static Cipher cipher(int mode, byte[] key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
