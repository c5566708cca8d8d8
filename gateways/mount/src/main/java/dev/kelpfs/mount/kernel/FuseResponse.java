package dev.kelpfs.mount.kernel;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.fs.ReadSink;
import dev.kelpfs.mount.kernel.ResponseBuffers.Buffer;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A FUSE response: a {@value #HEADER_BYTES}-byte header, written last, followed by a body. The tail of the body can be
 * in external memory. Not thread-safe.
 *
 * <pre>
 * 0 length u32 | 4 error i32, negative or 0 | 8 unique u64
 * </pre>
 *
 * <p>See {@code struct fuse_out_header} and the {@code _out} structures.
 */
public final class FuseResponse implements ReadSink {
    public static final int HEADER_BYTES = 16;
    private static final int ENTRY_BYTES = 128;
    private static final int NAME_BYTES = 24;
    private static final int BLOCK_BYTES = 4096;

    private final ByteBuffer message;
    private final @Nullable ResponseBuffers memory;
    private int end = HEADER_BYTES;
    /** Zero-copy buffers that are sent after the message, in order. */
    private List<Part> parts = List.of();

    private record Part(MemorySegment bytes, Runnable release) {}

    /**
     * Creates a response.
     *
     * @param message the buffer to write from position 0; must be large enough for the response
     */
    public FuseResponse(ByteBuffer message) {
        this(message, null);
    }

    /**
     * Creates a response that can overflow into pooled buffers.
     *
     * @param memory supplies buffers for read data that does not fit in the message
     */
    FuseResponse(ByteBuffer message, @Nullable ResponseBuffers memory) {
        this.message = message.order(ByteOrder.nativeOrder());
        this.memory = memory;
    }

    /** Discards everything written so far. */
    void reset() {
        end = HEADER_BYTES;
        release();
    }

    /** Releases the zero-copy buffers. Called after sending, whether or not the send succeeded. */
    void release() {
        parts.forEach(part -> part.release.run());
        parts = List.of();
    }

    /** Returns the current length of the body. */
    public int bytes() {
        return end - HEADER_BYTES;
    }

    public FuseResponse putInt(int value) {
        message.putInt(end, value);
        end += Integer.BYTES;
        return this;
    }

    public FuseResponse putLong(long value) {
        message.putLong(end, value);
        end += Long.BYTES;
        return this;
    }

    public FuseResponse put(byte[] bytes) {
        message.put(end, bytes);
        end += bytes.length;
        return this;
    }

    @Override
    public ByteBuffer reserve(int count) {
        if (memory != null && (!parts.isEmpty() || count > message.capacity() - end)) {
            Buffer more = memory.acquire(count);
            putInPlace(more.memory.asSlice(0, count), () -> memory.release(more));
            return more.bytes.slice(0, count);
        }
        ByteBuffer part = message.slice(end, count);
        end += count;
        return part;
    }

    @Override
    public void putInPlace(ByteBuffer bytes, Runnable release) {
        putInPlace(MemorySegment.ofBuffer(bytes), release);
    }

    private void putInPlace(MemorySegment bytes, Runnable release) {
        if (parts.isEmpty()) parts = new ArrayList<>(ResponseBuffers.MAX_PARTS);
        if (parts.size() == ResponseBuffers.MAX_PARTS) {
            release.run();
            throw new IllegalStateException("response has more than " + ResponseBuffers.MAX_PARTS + " parts");
        }
        parts.add(new Part(bytes, release));
    }

    /** Truncates the body to the given length. */
    public void truncate(int bytes) {
        end = HEADER_BYTES + bytes;
    }

    /** Writes a {@code struct fuse_attr} (88 bytes). */
    private void putAttributes(FileAttributes file) {
        putLong(file.inode()).putLong(file.size()).putLong(file.blocks());
        putLong(seconds(file.accessedNs())).putLong(seconds(file.modifiedNs())).putLong(seconds(file.changedNs()));
        putInt(nanos(file.accessedNs())).putInt(nanos(file.modifiedNs())).putInt(nanos(file.changedNs()));
        putInt(file.mode())
                .putInt(file.links())
                .putInt(file.uid())
                .putInt(file.gid())
                .putInt(file.device())
                .putInt(BLOCK_BYTES)
                .putInt(0);
    }

    /**
     * Writes a {@code struct fuse_attr_out} (104 bytes).
     *
     * @param validNs how long the kernel may cache the attributes
     */
    public FuseResponse putAttributes(FileAttributes file, long validNs) {
        putLong(validNs / EpochNanos.PER_SECOND)
                .putInt(nanos(validNs))
                .putInt(0)
                .putAttributes(file);
        return this;
    }

    /**
     * Writes a {@code struct fuse_entry_out} for an entry that was looked up or created. Each one increments the node's
     * lookup count, which the kernel later decrements with FORGET.
     *
     * @param nameNs how long the kernel may cache the name
     * @param validNs how long the kernel may cache the attributes
     */
    public FuseResponse putEntry(long node, FileAttributes file, long nameNs, long validNs) {
        putLong(node).putLong(1).putLong(nameNs / EpochNanos.PER_SECOND).putLong(validNs / EpochNanos.PER_SECOND);
        putInt(nanos(nameNs)).putInt(nanos(validNs)).putAttributes(file);
        return this;
    }

    /** Writes a negative entry, which the kernel may cache for the given time. */
    public FuseResponse putNegativeEntry(long validNs) {
        int start = end;
        putLong(0)
                .putLong(0)
                .putLong(validNs / EpochNanos.PER_SECOND)
                .putLong(0)
                .putInt(nanos(validNs));
        while (end < start + ENTRY_BYTES) putInt(0);
        return this;
    }

    /**
     * Writes a {@code struct fuse_open_out}.
     *
     * @param flags a combination of {@link OpenFlags}
     */
    public FuseResponse putOpened(long handle, int flags) {
        return putLong(handle).putInt(flags).putInt(0);
    }

    /**
     * Writes one directory entry.
     *
     * @param next the offset of the following entry
     * @param limit the size of the kernel's buffer
     * @param withEntry whether to prepend the entry structure that READDIRPLUS requires
     * @param node the node ID, or 0 if the kernel must not cache the name
     * @return false if the entry does not fit, in which case nothing is written
     */
    public boolean putName(
            byte[] name,
            long next,
            FileAttributes file,
            int limit,
            boolean withEntry,
            long node,
            long nameNs,
            long validNs) {
        int padded = NAME_BYTES + name.length + 7 & ~7;
        if (bytes() + padded + (withEntry ? ENTRY_BYTES : 0) > limit) return false;
        if (withEntry) {
            if (node == 0) putNegativeEntry(0);
            else putEntry(node, file, nameNs, validNs);
        }
        int start = end;
        putLong(file.inode())
                .putLong(next)
                .putInt(name.length)
                .putInt(file.mode() >> 12 & 017)
                .put(name);
        while (end < start + padded) message.put(end++, (byte) 0);
        return true;
    }

    /**
     * Completes the message.
     *
     * @param errno 0 for success; otherwise the body is discarded
     * @return the message length, excluding {@link #parts}
     */
    int complete(long unique, int errno) {
        if (errno != 0) reset();
        long length = end;
        for (Part part : parts) length += part.bytes.byteSize();
        message.putInt(0, (int) length).putInt(4, -errno).putLong(8, unique);
        return end;
    }

    /** Returns the zero-copy buffers to send after the message. */
    List<MemorySegment> parts() {
        return parts.isEmpty() ? List.of() : parts.stream().map(Part::bytes).toList();
    }

    /**
     * Completes an unsolicited notification.
     *
     * @return the message length
     */
    int completeNotification(int code) {
        message.putInt(0, end).putInt(4, code).putLong(8, 0);
        return end;
    }

    private static long seconds(long nanos) {
        return Math.floorDiv(nanos, EpochNanos.PER_SECOND);
    }

    private static int nanos(long nanos) {
        return (int) Math.floorMod(nanos, EpochNanos.PER_SECOND);
    }
}
