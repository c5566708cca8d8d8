package dev.kelpfs.disk.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.disk.DiskFullException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;

/** The content of one file. It remains readable while the file is open, even after a rename or delete. */
final class MemoryContent {
    private static final int MAX_BYTES = Integer.MAX_VALUE - 8; // maximum array length

    private final Path path;
    private final MemorySpace space;
    private final InstantSource clock;

    @GuardedBy("this")
    private byte[] bytes;

    @GuardedBy("this")
    private boolean shared; // the array is shared and must be copied on write

    @GuardedBy("this")
    private int size;

    @GuardedBy("this")
    private long allocatedBytes; // space used by content and reservations; 0 once the file is deleted

    @GuardedBy("this")
    private Instant modified;

    @GuardedBy("this")
    private boolean isLinked = true;

    MemoryContent(Path path, MemorySpace space, InstantSource clock) {
        this(path, new byte[0], space, clock);
    }

    /**
     * Creates a file with initial content.
     *
     * @param bytes the content, which is copied on write; the caller must already have charged its size to the disk
     */
    MemoryContent(Path path, byte[] bytes, MemorySpace space, InstantSource clock) {
        this.path = path;
        this.bytes = bytes;
        this.shared = true;
        this.size = bytes.length;
        this.allocatedBytes = bytes.length;
        this.space = space;
        this.clock = clock;
        this.modified = clock.instant();
    }

    synchronized int read(ByteBuffer target, long offset) {
        if (offset < 0) throw new IllegalArgumentException("negative offset " + offset);
        if (!target.hasRemaining()) return 0;
        if (offset >= size) return -1;
        int count = (int) Math.min(target.remaining(), size - offset);
        target.put(bytes, (int) offset, count);
        return count;
    }

    /** Writes the entire source, or as much as fits before the disk fills up. */
    synchronized void write(ByteBuffer source, long offset) throws DiskFullException {
        if (offset < 0) throw new IllegalArgumentException("negative offset " + offset);
        if (!source.hasRemaining()) return;
        if (offset > MAX_BYTES - source.remaining()) throw new DiskFullException(path);
        long end = offset + source.remaining();
        if (end > size) {
            long available = space.freeBytes();
            if (isLinked && end - allocatedBytes > available) {
                int fits = (int) Math.max(0, allocatedBytes + available - offset);
                if (fits > 0) write(source.slice(source.position(), fits), offset);
                throw new DiskFullException(path);
            }
            take(end);
            if (end > bytes.length) copyBytes((int) Math.max(end, Math.min(bytes.length * 2L, 1 << 30)));
            size = (int) end;
        }
        if (shared) copyBytes(bytes.length);
        source.get(bytes, (int) offset, source.remaining());
        modified = clock.instant();
    }

    @GuardedBy("this")
    private void copyBytes(int capacity) {
        bytes = Arrays.copyOf(bytes, capacity);
        shared = false;
    }

    /** Reserves space for the first {@code bytes} bytes, making it unavailable to other files. */
    synchronized void reserve(long bytes) throws DiskFullException {
        take(bytes);
    }

    @GuardedBy("this")
    private void take(long bytes) throws DiskFullException {
        if (!isLinked || bytes <= allocatedBytes) return;
        space.allocate(path, bytes - allocatedBytes);
        allocatedBytes = bytes;
    }

    synchronized int size() {
        return size;
    }

    synchronized void truncate(long newSize) {
        if (newSize < 0 || newSize > size) {
            throw new IllegalArgumentException(
                    "cannot truncate " + path + " from " + size + " to " + newSize + " bytes");
        }
        if (shared) copyBytes((int) newSize);
        else Arrays.fill(bytes, (int) newSize, size, (byte) 0);
        // As on real file systems, this also releases space reserved past the new end.
        if (isLinked) space.release(allocatedBytes - newSize);
        if (isLinked) allocatedBytes = newSize;
        size = (int) newSize;
        modified = clock.instant();
    }

    synchronized void unlink() {
        space.release(allocatedBytes);
        allocatedBytes = 0;
        isLinked = false;
    }

    synchronized byte[] bytes() {
        return Arrays.copyOf(bytes, size);
    }

    synchronized Instant modified() {
        return modified;
    }

    synchronized void modified(Instant time) {
        modified = time;
    }
}
