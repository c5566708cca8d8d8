package dev.kelpfs.chunks;

import dev.kelpfs.wire.kelp.KeyRange;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/** Decrypts a range of an object as it is read. Bytes for which there is no key pass unchanged. Not thread-safe. */
public final class DecryptingStream extends InputStream {
    private final InputStream encrypted;
    private final List<KeyRange> ranges;
    private int next;
    private long position;
    /** The end of the current range, or of the gap before the next one. */
    private long end;
    /** Null in a gap. */
    private @Nullable Cipher cipher;

    /**
     * Creates a stream.
     *
     * @param ranges ordered and not overlapping
     * @param position the object offset of the stream's first byte
     */
    public DecryptingStream(InputStream encrypted, List<KeyRange> ranges, long position) {
        this.encrypted = encrypted;
        this.ranges = ranges;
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
        if (position >= end) advance();
        int count = encrypted.read(target, offset, (int) Math.min(length, end - position));
        if (count <= 0) return count;
        if (cipher != null) CounterMode.apply(cipher, target, offset, count);
        position += count;
        return count;
    }

    private void advance() {
        while (next < ranges.size() && ranges.get(next).getEnd() <= position) next++;
        cipher = null;
        end = next == ranges.size() ? Long.MAX_VALUE : ranges.get(next).getStart();
        if (end > position) return;
        KeyRange range = ranges.get(next);
        end = range.getEnd();
        cipher = CounterMode.stream(
                range.getKey().toByteArray(),
                range.getIv().toByteArray(),
                range.getStreamOffset() + position - range.getStart());
    }

    @Override
    public void close() throws IOException {
        encrypted.close();
    }
}
