package dev.kelpfs.s3.encryption;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/** Decrypts a range of an object as it is read. Not thread-safe. */
final class DecryptingStream extends InputStream {
    private final InputStream encrypted;
    private final SegmentKeys keys;
    private final List<Segment> segments;
    private int next;
    private long position;
    private long end;
    private @Nullable Cipher cipher;

    /**
     * Creates a stream.
     *
     * @param position the object offset of the stream's first byte
     */
    DecryptingStream(InputStream encrypted, SegmentKeys keys, List<Segment> segments, long position) {
        this.encrypted = encrypted;
        this.keys = keys;
        this.segments = segments;
        this.position = position;
        this.end = position;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) return 0;
        Cipher current = cipher();
        int count = encrypted.read(target, offset, (int) Math.min(length, end - position));
        if (count <= 0) return count;
        EncryptingStream.apply(current, target, offset, count);
        position += count;
        return count;
    }

    /** Returns the cipher for the current position. */
    private Cipher cipher() throws IOException {
        if (cipher != null && position < end) return cipher;
        while (next < segments.size() && segments.get(next).end() <= position) next++;
        if (next == segments.size()) {
            // End of the object; the underlying stream ends here too.
            end = Long.MAX_VALUE;
            if (cipher == null) cipher = Aes.stream(new byte[Aes.KEY_BYTES], new byte[Aes.BLOCK_BYTES], 0);
            return cipher;
        }
        Segment segment = segments.get(next);
        if (segment.start() > position) throw new IOException("no key is known for the data at offset " + position);
        end = segment.end();
        cipher = Aes.stream(keys.of(segment), segment.iv(), segment.offset() + position - segment.start());
        return cipher;
    }

    @Override
    public void close() throws IOException {
        encrypted.close();
    }

    /** Looks up the key for each segment of an object. Most objects use a single key. */
    @FunctionalInterface
    interface SegmentKeys {
        byte[] of(Segment segment) throws IOException;
    }
}
