package dev.kelpfs.iceberg.table;

import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.tables.TableException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * Holds a part of {@link MemoryBudget#CATALOG_BODIES} for JSON that is being processed, until it is closed. Not thread-safe.
 *
 * <p>Methods throw a {@link dev.kelpfs.tables.TableException} with {@link Reason#THROTTLED} if the budget is exhausted.
 */
public final class HeldMemory implements AutoCloseable {
    static final int BUDGET_BYTES = (int) MemoryBudget.CATALOG_BODIES.bytes();

    private static final int BLOCK_BYTES = 8 << 10;
    private static final Semaphore PROCESS_BUDGET = new Semaphore(BUDGET_BYTES);

    private final Semaphore budget;
    private int heldBytes;

    public HeldMemory() {
        this(PROCESS_BUDGET);
    }

    HeldMemory(Semaphore budget) {
        this.budget = budget;
    }

    /**
     * Reads a whole stream. Memory is charged as data arrives, and the first block is free, so that small documents always
     * pass.
     *
     * @param what names the stream in the error if it exceeds the maximum
     */
    public byte[] read(InputStream in, int maxBytes, String what) throws IOException {
        List<byte[]> blocks = new ArrayList<>();
        int length = 0;
        while (true) {
            byte[] block = in.readNBytes(BLOCK_BYTES);
            blocks.add(block);
            length += block.length;
            if (length > maxBytes) throw Reason.INVALID.failure(what + " exceeds " + maxBytes + " bytes");
            if (block.length < BLOCK_BYTES) break;
            add(BLOCK_BYTES);
        }
        byte[] content = new byte[length];
        blocks.forEach(ByteBuffer.wrap(content)::put);
        return content;
    }

    /** Charges for a document that is about to be generated, unless it is small. */
    void add(int bytes) {
        if (bytes < BLOCK_BYTES) return;
        if (!budget.tryAcquire(bytes))
            throw Reason.THROTTLED.failure("The catalog is out of memory for large requests and metadata");
        heldBytes += bytes;
    }

    @Override
    public void close() {
        budget.release(heldBytes);
        heldBytes = 0;
    }
}
