package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.kelp.PathVersion;
import java.nio.ByteBuffer;
import java.util.Comparator;

/**
 * Orders the changes to one path across filers: the later timestamp wins, then the higher signature.
 *
 * @param nanos the event's timestamp on the originating filer
 * @param signature that filer's signature
 */
public record EntryVersion(long nanos, int signature) implements Comparable<EntryVersion> {
    /** The version of a path whose last change was not recorded. Lower than all others. */
    public static final EntryVersion NONE = new EntryVersion(0, 0);

    private static final Comparator<EntryVersion> ORDER =
            Comparator.comparingLong(EntryVersion::nanos).thenComparingInt(EntryVersion::signature);

    public static EntryVersion of(PathVersion sent) {
        return new EntryVersion(sent.getTsNs(), sent.getSignature());
    }

    public PathVersion toWire() {
        return PathVersion.newBuilder().setTsNs(nanos).setSignature(signature).build();
    }

    /** Encodes the version in 12 bytes: time i64, signature i32, big-endian. */
    ByteString encode() {
        return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(nanos)
                .putInt(signature)
                .flip());
    }

    static EntryVersion decode(ByteString stored) {
        ByteBuffer bytes = stored.asReadOnlyByteBuffer();
        return new EntryVersion(bytes.getLong(), bytes.getInt());
    }

    @Override
    public int compareTo(EntryVersion other) {
        return ORDER.compare(this, other);
    }
}
