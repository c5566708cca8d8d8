package dev.kelpfs.sync.follow;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.kelp.FailedChanges;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;

/**
 * Stores a follower's offset in a filer's key-value store, under the same key as the SeaweedFS tools, along with the
 * failed paths. Thread-safe.
 *
 * <p>The offset is 8 bytes, big-endian: nanoseconds since the epoch.
 */
public final class OffsetStore {
    private static final ByteString FAILED_PREFIX = ByteString.copyFromUtf8("failed-changes.");

    private final FilerClient filer;
    private final ByteString key;

    public OffsetStore(FilerClient filer, ByteString key) {
        this.filer = filer;
        this.key = key;
    }

    /** Returns the stored offset, or 0 if there is none. */
    long offsetNanos() throws IOException {
        ByteString value = filer.value(key);
        return value.size() < Long.BYTES ? 0 : value.asReadOnlyByteBuffer().getLong();
    }

    /**
     * Returns the timestamp of the oldest change that may still be applied: the minimum of the offset and the
     * timestamps of the failed changes.
     */
    public long earliestNanos() throws IOException {
        long earliest = offsetNanos();
        for (FailedChanges.Item item : FailedChanges.parseFrom(failed()).getItemsList())
            earliest = Math.min(earliest, item.getTsNs());
        return earliest;
    }

    /**
     * If no offset is stored, sets it past all existing changes so that the initial copy is skipped.
     *
     * @param now current wall-clock time
     */
    public void skipExisting(Instant now) throws IOException {
        if (offsetNanos() != 0) return;
        long latest = filer.latestChangeNanos();
        setOffset(latest > 0 ? latest : EpochNanos.of(now));
    }

    /** Sets the offset from which the next run starts. */
    public void setOffset(long nanos) throws IOException {
        filer.putValue(key, ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, nanos)));
    }

    /**
     * Returns the timestamp of a filer's latest change as of the start of the initial copy. The value is persisted, so
     * that changes made in the meantime are still detected if the copy restarts.
     *
     * @param side which filer: source or target
     */
    public long firstCopyNanos(String side, FilerClient of) throws IOException {
        ByteString sideKey = firstCopyKey(side);
        ByteString known = filer.value(sideKey);
        if (known.size() == Long.BYTES) return known.asReadOnlyByteBuffer().getLong();
        long now = of.latestChangeNanos();
        filer.putValue(
                sideKey, ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, now)));
        return now;
    }

    /** Clears the start timestamps of the initial copy. Called after the copy's final offset has been stored. */
    void endFirstCopy() throws IOException {
        for (String side : List.of("source", "target")) filer.putValue(firstCopyKey(side), ByteString.EMPTY);
    }

    private ByteString firstCopyKey(String side) {
        return ByteString.copyFromUtf8("first-copy." + side + ".").concat(key);
    }

    ByteString failed() throws IOException {
        return filer.value(FAILED_PREFIX.concat(key));
    }

    void setFailed(ByteString failed) throws IOException {
        filer.putValue(FAILED_PREFIX.concat(key), failed);
    }
}
