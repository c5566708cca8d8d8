package dev.kelpfs.filer.copy;

import com.google.protobuf.ByteString;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.StoreChange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The progress of a copy, stored in the target as the three fields in order, big-endian.
 *
 * @param signature the signature of the source's store
 * @param nanos the source's log time up to which events are applied; 0 until the full scan has finished
 * @param scanEndNanos the source's log time at the end of the full scan, which may have seen any change up to then
 */
record CopyPosition(int signature, long nanos, long scanEndNanos) {
    private static final ByteString KEY = ByteString.copyFromUtf8("kelp.copy-position");
    private static final int BYTES = Integer.BYTES + 2 * Long.BYTES;

    static Optional<CopyPosition> read(EntryReader store) throws IOException {
        Optional<ByteString> value = store.value(KEY);
        if (value.isEmpty()) return Optional.empty();
        if (value.get().size() != BYTES) {
            throw new IOException("the stored copy position is corrupt: expected " + BYTES + " bytes, got "
                    + value.get().size());
        }
        ByteBuffer bytes = value.get().asReadOnlyByteBuffer();
        return Optional.of(new CopyPosition(bytes.getInt(), bytes.getLong(), bytes.getLong()));
    }

    boolean isScanned() {
        return nanos != 0;
    }

    CopyPosition at(long later) {
        return new CopyPosition(signature, later, scanEndNanos);
    }

    StoreChange write() {
        ByteBuffer bytes =
                ByteBuffer.allocate(BYTES).putInt(signature).putLong(nanos).putLong(scanEndNanos);
        return new StoreChange.PutValue(KEY, ByteString.copyFrom(bytes.array()));
    }
}
