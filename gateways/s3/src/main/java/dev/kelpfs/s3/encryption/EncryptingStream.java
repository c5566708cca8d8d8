package dev.kelpfs.s3.encryption;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Md5;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Cipher;

/**
 * Encrypts content as it is read, and computes the digest of the plaintext. Not thread-safe. Does not close the source.
 */
final class EncryptingStream extends InputStream {
    private final InputStream plain;
    private final Cipher cipher;
    private final MessageDigest md5 = Md5.start();

    EncryptingStream(InputStream plain, byte[] key, byte[] iv) {
        this.plain = plain;
        this.cipher = Aes.stream(key, iv, 0);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int count = plain.read(target, offset, length);
        if (count <= 0) return count;
        md5.update(target, offset, count);
        apply(cipher, target, offset, count);
        return count;
    }

    /** Encrypts or decrypts bytes in place. */
    static void apply(Cipher cipher, byte[] bytes, int offset, int count) {
        try {
            cipher.update(bytes, offset, count, bytes, offset);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("in-place stream cipher update failed", e);
        }
    }

    /** Returns the digest of the plaintext. Valid after the end of the stream. */
    ByteString md5() {
        return ByteString.copyFrom(md5.digest());
    }
}
