package dev.kelpfs.storage.ec;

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
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The index of an erasure-coded volume: rows of {@code .idx} files, live ones only, by ascending unsigned key. It is
 * not loaded into memory, because every server with a shard has the complete index. The first key of each page is
 * cached after its first read, so that a lookup reads one page of 4 KiB. Safe for all threads.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Index and journal of shards.
 */
final class ShardIndex implements Closeable {
    /** Result of {@link #findNow} if a page is not in memory. */
    static final long WOULD_BLOCK = -1;

    private static final int PAGE_ROWS = 256;
    private static final int PAGE_BYTES = PAGE_ROWS * IndexRow.BYTES;
    private static final int MAX_SPARE_BUFFERS = 64;
    /** Buffers for pages of all indexes, kept because memory outside the heap is slow to allocate. */
    private static final ArrayBlockingQueue<ByteBuffer> SPARE_BUFFERS = new ArrayBlockingQueue<>(MAX_SPARE_BUFFERS);

    private final Path path;
    private final DiskFile file;
    private final long rows;

    /** First key of each page; 0, which is not a valid key, for pages that were not read yet. */
    private final AtomicLongArray firstKeys;

    private ShardIndex(Path path, DiskFile file, long rows) {
        this.path = path;
        this.file = file;
        this.rows = rows;
        this.firstKeys = new AtomicLongArray((int) Math.ceilDiv(rows, PAGE_ROWS));
    }

    /** @throws IOException if the disk failed, or the length of the file is not a multiple of a row */
    static ShardIndex open(Disk disk, Path path) throws IOException {
        DiskFile file = disk.open(path, Open.READ);
        boolean opened = false;
        try {
            long bytes = file.size();
            if (bytes % IndexRow.BYTES != 0) {
                throw new IOException(path + " has " + bytes + " bytes, which is not a multiple of " + IndexRow.BYTES + ": the file is truncated or was written by a large-disk build");
            }
            ShardIndex index = new ShardIndex(path, file, bytes / IndexRow.BYTES);
            opened = true;
            return index;
        } finally {
            if (!opened) file.close();
        }
    }

    Path path() {
        return path;
    }

    /** Number of files, deleted ones that a merge has marked included. */
    long rows() {
        return rows;
    }

    /** Offset and body length of a key's record, see {@link IndexEntry}; {@link IndexEntry#ABSENT} if there is none. May block. */
    long find(long keyBits) throws IOException {
        return find(keyBits, false);
    }

    /** The same without waiting for the disk: {@link #WOULD_BLOCK} if that is not possible. */
    long findNow(long keyBits) throws IOException {
        return find(keyBits, true);
    }

    private long find(long keyBits, boolean now) throws IOException {
        if (rows == 0) return IndexEntry.ABSENT;
        ByteBuffer spare = SPARE_BUFFERS.poll();
        ByteBuffer page = spare == null ? ByteBuffer.allocateDirect(PAGE_BYTES) : spare;
        try {
            return find(keyBits, page, now);
        } finally {
            SPARE_BUFFERS.offer(page);
        }
    }

    private long find(long keyBits, ByteBuffer page, boolean now) throws IOException {
        int low = 0;
        int high = firstKeys.length() - 1;
        int loaded = -1;
        // Binary search for the last page whose first key is not above the requested one.
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            long first = firstKeys.get(middle);
            if (first == 0) {
                if (!load(middle, page, now)) return WOULD_BLOCK;
                loaded = middle;
                first = IndexRow.keyBits(page, 0);
            }
            if (Long.compareUnsigned(first, keyBits) <= 0) low = middle;
            else high = middle - 1;
        }
        if (loaded != low && !load(low, page, now)) return WOULD_BLOCK;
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

    /** @return false if that would block, and must not */
    private boolean load(int number, ByteBuffer page, boolean now) throws IOException {
        long offset = (long) number * PAGE_BYTES;
        page.clear().limit((int) Math.min(PAGE_BYTES, rows * IndexRow.BYTES - offset));
        while (page.hasRemaining()) {
            int got = now ? file.readNow(page, offset + page.position()) : file.read(page, offset + page.position());
            if (got == DiskFile.WOULD_BLOCK) return false;
            if (got < 0) throw new IOException(path + " was truncated at offset " + (offset + page.position()));
            if (got == 0 && now) return false;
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
        file.close();
    }
}
