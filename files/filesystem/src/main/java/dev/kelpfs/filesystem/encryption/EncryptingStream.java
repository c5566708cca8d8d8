package dev.kelpfs.filesystem.encryption;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.CounterMode;
import dev.kelpfs.core.Md5;
import java.io.IOException;
import java.io.InputStream;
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
        this.cipher = CounterMode.stream(key, iv, 0);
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
        CounterMode.apply(cipher, target, offset, count);
        return count;
    }

    /** Returns the digest of the plaintext. Valid after the end of the stream. */
    ByteString md5() {
        return ByteString.copyFrom(md5.digest());
    }
}
