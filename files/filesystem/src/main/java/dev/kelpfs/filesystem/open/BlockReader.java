package dev.kelpfs.filesystem.open;

import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Reads a file in blocks, with one block of read-ahead for sequential reads. Caches the last few blocks, because
 * clients issue concurrent requests that may arrive out of order. Not thread-safe.
 */
final class BlockReader {
    private static final int BLOCK_BYTES = 1 << 20;
    private static final int MAX_CACHED_BLOCKS = 4;

    private final FileTree files;
    private final List<FileChunk> chunks;
    private final long size;
    private final Map<Long, FutureTask<byte[]>> blocks = new LinkedHashMap<>();
    private long last = -1;

    BlockReader(FileTree files, List<FileChunk> chunks, long size) {
        this.files = files;
        this.chunks = chunks;
        this.size = size;
    }

    /**
     * Reads from the given offset.
     *
     * @return the number of bytes read, or -1 at end of file
     */
    int read(byte[] to, int from, int count, long offset) throws IOException {
        if (offset >= size) return -1;
        long index = offset / BLOCK_BYTES;
        FutureTask<byte[]> pending = block(index);
        boolean isSequential = index == last + 1 || index == last;
        last = index;
        if (isSequential && (index + 1) * BLOCK_BYTES < size) block(index + 1);
        byte[] block = get(index, pending);
        int offsetInBlock = (int) (offset % BLOCK_BYTES);
        int copied = Math.min(count, block.length - offsetInBlock);
        System.arraycopy(block, offsetInBlock, to, from, copied);
        return copied;
    }

    private FutureTask<byte[]> block(long index) {
        FutureTask<byte[]> known = blocks.get(index);
        if (known != null) return known;
        if (blocks.size() >= MAX_CACHED_BLOCKS)
            blocks.remove(blocks.keySet().iterator().next());
        FutureTask<byte[]> reading = new FutureTask<>(() -> load(index));
        blocks.put(index, reading);
        Thread.ofVirtual().name("kelp-block").start(reading);
        return reading;
    }

    private byte[] load(long index) throws IOException {
        long start = index * BLOCK_BYTES;
        int length = (int) Math.min(BLOCK_BYTES, size - start);
        try (InputStream in = files.open(chunks, start, length)) {
            byte[] block = in.readNBytes(length);
            if (block.length == length) return block;
            throw new IOException("file size is " + size + " bytes, but its data ends after " + (start + block.length));
        }
    }

    private byte[] get(long index, FutureTask<byte[]> reading) throws IOException {
        try {
            return reading.get();
        } catch (ExecutionException e) {
            blocks.remove(index);
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw new IOException("failed to read the file: " + cause.getMessage(), cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading the file");
        }
    }
}
