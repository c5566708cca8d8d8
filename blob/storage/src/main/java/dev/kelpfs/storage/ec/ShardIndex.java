package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The index of an erasure-coded volume: the live {@code .idx} rows, sorted by unsigned key. It stays on disk, because
 * every shard holder has a full copy and loading it everywhere would waste memory. Each page's first key is cached on
 * first read, so that a lookup usually reads a single 4 KiB page. Thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shard index and journal.
 */
final class ShardIndex implements Closeable {
    /** Returned by {@link #findNow} if a page is not in memory. */
    static final long WOULD_BLOCK = -1;

    private static final int PAGE_ROWS = 256;
    private static final int PAGE_BYTES = PAGE_ROWS * IndexRow.BYTES;
    private static final int MAX_SPARE_BUFFERS = 64;
    /** Page buffers shared by all indexes, pooled because off-heap memory is slow to allocate. */
    private static final ArrayBlockingQueue<ByteBuffer> SPARE_BUFFERS = new ArrayBlockingQueue<>(MAX_SPARE_BUFFERS);

    private final Path path;

    /** The open copies of the index, on different disks. */
    private final Map<Path, DiskFile> copies = new ConcurrentHashMap<>();

    /** The copy that is read, until it fails. */
    private volatile DiskFile file;

    private final long rows;

    /** The first key of each page, or 0 (not a valid key) if the page has not been read yet. */
    private final AtomicLongArray firstKeys;

    private ShardIndex(Path path, DiskFile file, long rows) {
        this.path = path;
        this.file = file;
        this.copies.put(path, file);
        this.rows = rows;
        this.firstKeys = new AtomicLongArray((int) Math.ceilDiv(rows, PAGE_ROWS));
    }

    /**
     * Opens an index.
     *
     * @throws IOException on a disk error or if the file length is not a multiple of the row size
     */
    static ShardIndex open(Disk disk, Path path) throws IOException {
        DiskFile file = disk.open(path, Open.READ);
        boolean opened = false;
        try {
            long bytes = file.size();
            if (bytes % IndexRow.BYTES != 0) {
                throw new IOException(path + " has " + bytes + " bytes, which is not a multiple of " + IndexRow.BYTES
                        + ": the file is truncated or was written by a large-disk build");
            }
            ShardIndex index = new ShardIndex(path, file, bytes / IndexRow.BYTES);
            opened = true;
            return index;
        } finally {
            if (!opened) file.close();
        }
    }

    /** Returns whether the file at this path is one of the open copies. */
    boolean uses(Path copy) {
        return copies.containsKey(copy);
    }

    /** Adds an identical file to read if the others fail. Must not be called concurrently. */
    void addCopy(Disk disk, Path copy) throws IOException {
        if (uses(copy)) return;
        DiskFile opened = disk.open(copy, Open.READ);
        if (opened.size() == rows * IndexRow.BYTES) copies.put(copy, opened);
        else opened.close();
    }

    Path path() {
        return path;
    }

    /** Returns the number of index rows, including rows marked as deleted by a journal merge. */
    long rows() {
        return rows;
    }

    /**
     * Returns the offset and body length of a key's record (see {@link IndexEntry}), or {@link IndexEntry#ABSENT}. May
     * block.
     */
    long find(long keyBits) throws IOException {
        return find(keyBits, false);
    }

    /** Like {@link #find(long)}, but returns {@link #WOULD_BLOCK} instead of waiting for the disk. */
    long findNow(long keyBits) throws IOException {
        return find(keyBits, true);
    }

    private long find(long keyBits, boolean nonBlocking) throws IOException {
        if (rows == 0) return IndexEntry.ABSENT;
        ByteBuffer spare = SPARE_BUFFERS.poll();
        ByteBuffer page = spare == null ? ByteBuffer.allocateDirect(PAGE_BYTES) : spare;
        try {
            return find(keyBits, page, nonBlocking);
        } finally {
            SPARE_BUFFERS.offer(page);
        }
    }

    private long find(long keyBits, ByteBuffer page, boolean nonBlocking) throws IOException {
        int low = 0;
        int high = firstKeys.length() - 1;
        int loaded = -1;
        // Binary search for the last page whose first key is at most the requested key.
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            long first = firstKeys.get(middle);
            if (first == 0) {
                if (!load(middle, page, nonBlocking)) return WOULD_BLOCK;
                loaded = middle;
                first = IndexRow.keyBits(page, 0);
            }
            if (Long.compareUnsigned(first, keyBits) <= 0) low = middle;
            else high = middle - 1;
        }
        if (loaded != low && !load(low, page, nonBlocking)) return WOULD_BLOCK;
        return search(page, keyBits);
    }

    private static long search(ByteBuffer page, long keyBits) {
        int low = 0;
        int high = page.limit() / IndexRow.BYTES - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(IndexRow.keyBits(page, middle * IndexRow.BYTES), keyBits);
            if (order == 0) return IndexRow.entry(page, middle * IndexRow.BYTES);
            if (order < 0) low = middle + 1;
            else high = middle - 1;
        }
        return IndexEntry.ABSENT;
    }

    /**
     * Reads a page.
     *
     * @return false if a non-blocking read would have to wait
     */
    private boolean load(int number, ByteBuffer page, boolean nonBlocking) throws IOException {
        try {
            return load(file, number, page, nonBlocking);
        } catch (DeviceErrorException failure) {
            if (nonBlocking) return false;
            for (DiskFile copy : copies.values()) {
                try {
                    load(copy, number, page, false);
                    file = copy;
                    return true;
                } catch (DeviceErrorException e) {
                    failure.addSuppressed(e);
                }
            }
            throw failure;
        }
    }

    private boolean load(DiskFile copy, int number, ByteBuffer page, boolean nonBlocking) throws IOException {
        long offset = (long) number * PAGE_BYTES;
        page.clear().limit((int) Math.min(PAGE_BYTES, rows * IndexRow.BYTES - offset));
        while (page.hasRemaining()) {
            int got = nonBlocking
                    ? copy.readNow(page, offset + page.position())
                    : copy.read(page, offset + page.position());
            if (got == DiskFile.WOULD_BLOCK) return false;
            if (got < 0) throw new IOException(path + " was truncated at offset " + (offset + page.position()));
            if (got == 0 && nonBlocking) return false;
        }
        page.flip();
        firstKeys.set(number, IndexRow.keyBits(page, 0));
        return true;
    }

    /** Reads all rows. */
    void forEach(IndexFile.Rows action) throws IOException {
        IndexFile.walk(file, 0, rows, action);
    }

    @Override
    public void close() throws IOException {
        for (DiskFile copy : copies.values()) copy.close();
    }
}
