package dev.kelpfs.iceberg.route;

import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.tables.TableException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * Holds the memory for one request's body until it is closed. Signatures cover the body, so it is read before the sender
 * is known. Memory is charged as data arrives, and the first block is free, so that small requests always pass. Not
 * thread-safe.
 */
public final class RequestBody implements AutoCloseable {
    private static final int MAX_BYTES = 4 << 20;
    private static final int BLOCK_BYTES = 8 << 10;
    private static final Semaphore PROCESS_BUDGET = new Semaphore((int) MemoryBudget.CATALOG_BODIES.bytes());

    private final Semaphore budget;
    private int heldBytes;

    /** Creates a body that is charged to {@link MemoryBudget#CATALOG_BODIES}. */
    public RequestBody() {
        this(PROCESS_BUDGET);
    }

    RequestBody(Semaphore budget) {
        this.budget = budget;
    }

    /**
     * Reads the whole body.
     *
     * @throws HttpException with status 503 if the budget is exhausted
     */
    public byte[] read(InputStream in) throws IOException {
        List<byte[]> blocks = new ArrayList<>();
        int length = 0;
        while (true) {
            byte[] block = in.readNBytes(BLOCK_BYTES);
            blocks.add(block);
            length += block.length;
            if (length > MAX_BYTES) throw Reason.INVALID.failure("The request body exceeds " + MAX_BYTES + " bytes");
            if (block.length < BLOCK_BYTES) break;
            if (!budget.tryAcquire(BLOCK_BYTES))
                throw new HttpException(503, "Too many large requests are in progress");
            heldBytes += BLOCK_BYTES;
        }
        byte[] body = new byte[length];
        blocks.forEach(ByteBuffer.wrap(body)::put);
        return body;
    }

    @Override
    public void close() {
        budget.release(heldBytes);
        heldBytes = 0;
    }
}
