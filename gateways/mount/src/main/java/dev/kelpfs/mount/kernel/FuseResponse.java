package dev.kelpfs.mount.kernel;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.mount.kernel.ResponseBuffers.Buffer;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a request: a header of {@value #HEADER_BYTES} bytes, written last, and a body. The end of the body can be in
 * other memory. For one thread.
 *
 * <pre>
 * 0 length u32 | 4 error i32, negative or 0 | 8 unique u64
 * </pre>
 *
 * <p>See {@code struct fuse_out_header} and the {@code _out} structures.
 */
public final class FuseResponse implements ReadAnswer {
    public static final int HEADER_BYTES = 16;
    private static final int ENTRY_BYTES = 128;
    private static final int NAME_BYTES = 24;
    private static final int BLOCK_BYTES = 4096;

    private final ByteBuffer message;
    private final @Nullable ResponseBuffers memory;
    private int end = HEADER_BYTES;
    /** The end of the body, in its order. */
    private List<Part> parts = List.of();

    private record Part(MemorySegment bytes, Runnable release) {}

    /** @param message written from position 0 on; large enough for the answer */
    public FuseResponse(ByteBuffer message) {
        this(message, null);
    }

    /** The same. @param memory for what a program reads, if the message has no space for it */
    FuseResponse(ByteBuffer message, @Nullable ResponseBuffers memory) {
        this.message = message.order(ByteOrder.nativeOrder());
        this.memory = memory;
    }

    /** Drops what was written. */
    void reset() {
        end = HEADER_BYTES;
        release();
    }

    /** Gives back the memory that is not its own. Called when it was sent, and if that was not possible. */
    void release() {
        parts.forEach(part -> part.release.run());
        parts = List.of();
    }

    /** Length of the body so far. */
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
            Buffer more = memory.take(count);
            putInPlace(more.memory.asSlice(0, count), () -> memory.giveBack(more));
            return more.bytes.slice(0, count);
        }
        ByteBuffer part = message.slice(end, count);
        end += count;
        return part;
    }

    @Override
    public void putInPlace(MemorySegment bytes, Runnable release) {
        if (parts.isEmpty()) parts = new ArrayList<>(ResponseBuffers.MOST_PARTS);
        if (parts.size() == ResponseBuffers.MOST_PARTS) {
            release.run();
            throw new IllegalStateException("response has more than " + ResponseBuffers.MOST_PARTS + " parts");
        }
        parts.add(new Part(bytes, release));
    }

    /** Keeps only the first bytes of the body. */
    public void shorten(int bytes) {
        end = HEADER_BYTES + bytes;
    }

    /**
     * 88 bytes. See {@code struct fuse_attr}.
     */
    private void putAttributes(FileAttributes file) {
        putLong(file.inode()).putLong(file.size()).putLong(file.blocks());
        putLong(seconds(file.accessedNs())).putLong(seconds(file.modifiedNs())).putLong(seconds(file.changedNs()));
        putInt(nanos(file.accessedNs())).putInt(nanos(file.modifiedNs())).putInt(nanos(file.changedNs()));
        putInt(file.mode()).putInt(file.links()).putInt(file.uid()).putInt(file.gid()).putInt(file.device()).putInt(BLOCK_BYTES).putInt(0);
    }

    /** 104 bytes. @param validNs how long the kernel may use them without asking. See {@code struct fuse_attr_out} */
    public FuseResponse putAttributes(FileAttributes file, long validNs) {
        putLong(validNs / EpochNanos.PER_SECOND).putInt(nanos(validNs)).putInt(0).putAttributes(file);
        return this;
    }

    /**
     * A name that was found or made. Each of them counts as one look-up of the node, which the kernel gives back by FORGET.
     *
     * @param nameNs how long the kernel may use the name without asking
     * @param validNs the same for the attributes. See {@code struct fuse_entry_out}
     */
    public FuseResponse putEntry(long node, FileAttributes file, long nameNs, long validNs) {
        putLong(node).putLong(1).putLong(nameNs / EpochNanos.PER_SECOND).putLong(validNs / EpochNanos.PER_SECOND);
        putInt(nanos(nameNs)).putInt(nanos(validNs)).putAttributes(file);
        return this;
    }

    /** A name that does not exist, which the kernel may remember for a time. */
    public FuseResponse putAbsence(long validNs) {
        int start = end;
        putLong(0).putLong(0).putLong(validNs / EpochNanos.PER_SECOND).putLong(0).putInt(nanos(validNs));
        while (end < start + ENTRY_BYTES) putInt(0);
        return this;
    }

    /** @param flags of {@link OpenFlags}. See {@code struct fuse_open_out} */
    public FuseResponse putOpened(long handle, int flags) {
        return putLong(handle).putInt(flags).putInt(0);
    }

    /**
     * One name of a directory.
     *
     * @param next where to continue behind it
     * @param limit bytes that the kernel has room for
     * @param withEntry whether an entry precedes it, as READDIRPLUS wants
     * @param node 0 for names that the kernel is not to remember
     * @return false if there is no room; nothing is written then
     */
    public boolean putName(
            byte[] name, long next, FileAttributes file, int limit, boolean withEntry, long node, long nameNs, long validNs) {
        int padded = NAME_BYTES + name.length + 7 & ~7;
        if (bytes() + padded + (withEntry ? ENTRY_BYTES : 0) > limit) return false;
        if (withEntry) {
            if (node == 0) putAbsence(0);
            else putEntry(node, file, nameNs, validNs);
        }
        int start = end;
        putLong(file.inode()).putLong(next).putInt(name.length).putInt(file.mode() >> 12 & 017).put(name);
        while (end < start + padded) message.put(end++, (byte) 0);
        return true;
    }

    /** Completes the message. @param errno 0 for success; else the body is dropped. @return its length without {@link #parts} */
    int complete(long unique, int errno) {
        if (errno != 0) reset();
        long length = end;
        for (Part part : parts) length += part.bytes.byteSize();
        message.putInt(0, (int) length).putInt(4, -errno).putLong(8, unique);
        return end;
    }

    /** What has to be sent behind the message. */
    List<MemorySegment> parts() {
        return parts.isEmpty() ? List.of() : parts.stream().map(Part::bytes).toList();
    }

    /** Completes a message that no request asked for. @return its length */
    int completeNotice(int code) {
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
