package dev.kelpfs.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Interrupts;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A bounded queue between the event loop, which adds body fragments, and the single thread that reads them. */
public final class BodyQueue implements BodyReader {
    /** A reader that asked for more may still stop reading, so this is the most that is queued beyond the budget. */
    private static final int MAX_WANTED_BYTES = 64 << 10;

    private final int windowBytes;
    private final BufferBudget budget;
    private final Runnable onDemand;
    private final Runnable onSpace;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    @GuardedBy("lock")
    private final Deque<ByteBuf> pieces = new ArrayDeque<>();

    /** The free space in the reader's buffer. That much is taken without delay, so it may be queued beyond the budget. */
    private volatile int wantedBytes;

    @GuardedBy("lock")
    private int queuedBytes;

    @GuardedBy("lock")
    private boolean full;

    @GuardedBy("lock")
    private boolean requested;

    @GuardedBy("lock")
    private boolean complete;

    @GuardedBy("lock")
    private boolean closed;

    @GuardedBy("lock")
    private @Nullable Supplier<? extends IOException> failure;

    /**
     * Creates a queue.
     *
     * @param onDemand called on the reader's thread before it first blocks; the producer need not add data until then
     * @param onSpace called on the reader's thread when a full queue has space again
     */
    public BodyQueue(int windowBytes, Runnable onDemand, Runnable onSpace) {
        this(windowBytes, new BufferBudget(Long.MAX_VALUE), onDemand, onSpace);
    }

    /**
     * Creates a queue whose buffered bytes are charged to a memory budget.
     *
     * @param budget the memory budget shared by all connections
     */
    BodyQueue(int windowBytes, BufferBudget budget, Runnable onDemand, Runnable onSpace) {
        this.windowBytes = windowBytes;
        this.budget = budget;
        this.onDemand = onDemand;
        this.onSpace = onSpace;
    }

    /**
     * Adds a body fragment and takes ownership of the buffer.
     *
     * @return whether there is space for more; if not, {@code onSpace} will be called later
     */
    public boolean offer(ByteBuf piece) {
        lock.lock();
        try {
            if (closed || failure != null) {
                piece.release();
                return true;
            }
            boolean mayWait = wantedBytes == 0 || budget.isExceeded();
            ByteBuf queued = mayWait ? compact(piece) : piece;
            pieces.addLast(queued);
            queuedBytes += queued.readableBytes();
            budget.acquired(queued.readableBytes());
            // The queue stays full until the reader calls onSpace, because the producer has paused and is waiting for
            // that call.
            if (queuedBytes >= window()) full = true;
            changed.signal();
            return !full;
        } finally {
            lock.unlock();
        }
    }

    /** Copies a small fragment of a large read buffer, which would otherwise retain far more than it is charged. */
    private static ByteBuf compact(ByteBuf piece) {
        ByteBuf whole = piece.unwrap() == null ? piece : piece.unwrap();
        if (piece.readableBytes() >= whole.capacity() / 2) return piece;
        try {
            return piece.copy();
        } finally {
            piece.release();
        }
    }

    @GuardedBy("lock")
    private void compactAll() {
        for (int left = pieces.size(); left > 0; left--) pieces.addLast(compact(pieces.removeFirst()));
    }

    /** Marks the end of the body. Called after the last fragment has been added. */
    public void complete() {
        lock.lock();
        try {
            complete = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Fails the body and discards the queued data, so that a truncated body cannot be mistaken for a complete one.
     *
     * @param cause creates the exception thrown to the reader
     */
    public void fail(Supplier<? extends IOException> cause) {
        lock.lock();
        try {
            if (complete || failure != null) return;
            failure = cause;
            dropAll();
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Releases the queued buffers at the end of the exchange. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            dropAll();
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        if (!target.hasRemaining()) return 0;
        boolean hasSpace;
        int moved;
        lock.lock();
        try {
            wantedBytes = target.remaining();
            if (!await()) return END;
            moved = move(target);
            wantedBytes = target.remaining();
            // The reader may not return for a long time.
            if (queuedBytes - moved <= BufferBudget.SMALL_BYTES) compactAll();
            queuedBytes -= moved;
            budget.released(moved);
            hasSpace = full && queuedBytes <= window() / 2;
            if (hasSpace) full = false;
        } finally {
            lock.unlock();
        }
        if (hasSpace) onSpace.run();
        return moved;
    }

    /**
     * Blocks until data is available.
     *
     * @return false at the end of the body
     */
    @GuardedBy("lock")
    private boolean await() throws IOException {
        while (true) {
            if (failure != null) throw failure.get();
            if (closed) throw new IOException("cannot read the body: the exchange has ended");
            if (!pieces.isEmpty()) return true;
            if (complete) return false;
            if (!requested) {
                requested = true;
                onDemand.run();
            }
            try {
                changed.await();
            } catch (InterruptedException e) {
                throw Interrupts.asIoException("interrupted while waiting for a body");
            }
        }
    }

    @GuardedBy("lock")
    private int move(ByteBuffer target) {
        int start = target.position();
        while (target.hasRemaining() && !pieces.isEmpty()) {
            ByteBuf piece = pieces.getFirst();
            int count = Math.min(piece.readableBytes(), target.remaining());
            int limit = target.limit();
            target.limit(target.position() + count);
            piece.readBytes(target);
            target.limit(limit);
            if (!piece.isReadable()) pieces.removeFirst().release();
        }
        return target.position() - start;
    }

    /** Returns how many bytes may be queued. */
    int window() {
        return Math.min(windowBytes, Math.max(budget.allowance(), Math.min(wantedBytes, MAX_WANTED_BYTES)));
    }

    @GuardedBy("lock")
    private void dropAll() {
        pieces.forEach(ByteBuf::release);
        pieces.clear();
        budget.released(queuedBytes);
        queuedBytes = 0;
    }
}
