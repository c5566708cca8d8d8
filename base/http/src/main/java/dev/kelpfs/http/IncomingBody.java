package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the body of the current request and passes it to its reader. Confined to the event loop. */
final class IncomingBody {
    private static final int INITIAL_BUFFER_BYTES = 16 << 10;
    private static final int MAX_UNCHARGED_BYTES = 4 << 10;

    private enum Mode {
        /** The whole body was received, or there is none. */
        COMPLETE,
        /** The handler has not yet chosen how it receives the body. */
        UNDECIDED,
        COLLECTING,
        STREAMING,
        DISCARDING
    }

    private final BufferBudget collecting;
    private Mode mode = Mode.COMPLETE;
    private boolean broken;
    private long declaredBytes;
    private long receivedBytes;
    private long discardedBytes;
    private int maxCollectBytes;
    private @Nullable ByteBuf collected;
    private @Nullable Consumer<ByteBuf> whenCollected;
    private @Nullable BodyQueue queue;
    private boolean queueFull;
    /** Bytes charged to the collected-body budget for this body. */
    private int chargedBytes;

    /**
     * Creates a receiver.
     *
     * @param collecting the budget shared by all collected bodies
     */
    IncomingBody(BufferBudget collecting) {
        this.collecting = collecting;
    }

    /**
     * Starts the body of a new request.
     *
     * @param lengthBytes the declared length, or {@link Request#UNKNOWN_LENGTH} for a chunked body
     */
    void begin(long lengthBytes) {
        mode = lengthBytes == 0 ? Mode.COMPLETE : Mode.UNDECIDED;
        broken = false;
        declaredBytes = lengthBytes;
        receivedBytes = 0;
        discardedBytes = 0;
        queueFull = false;
    }

    boolean isComplete() {
        return mode == Mode.COMPLETE;
    }

    boolean isUndecided() {
        return mode == Mode.UNDECIDED;
    }

    /** Returns whether more body data can be accepted now. */
    boolean wantsBytes() {
        return switch (mode) {
            case COMPLETE, UNDECIDED -> false;
            case COLLECTING, DISCARDING -> true;
            case STREAMING -> !queueFull;
        };
    }

    /** Returns whether the rest of the body can still arrive and is small enough to discard. */
    boolean isDrainable(int drainBytes) {
        if (mode == Mode.COMPLETE) return !broken;
        return !broken && (declaredBytes < 0 || declaredBytes - receivedBytes <= drainBytes);
    }

    /**
     * Returns how much to read from the socket at a time.
     *
     * @param windows limits the bytes that are read before they have a reader
     */
    int maxReadBytes(BufferBudget windows) {
        return switch (mode) {
            case STREAMING -> queue == null ? windows.allowance() : queue.window();
            case COMPLETE, UNDECIDED -> windows.allowance();
            case COLLECTING, DISCARDING -> Integer.MAX_VALUE;
        };
    }

    long receivedBytes() {
        return receivedBytes;
    }

    long declaredBytes() {
        return declaredBytes;
    }

    void collect(int maxBytes, Consumer<ByteBuf> callback) {
        mode = Mode.COLLECTING;
        if (isChargedToBudget(declaredBytes)) {
            chargedBytes = declaredBytes < 0 ? maxBytes : (int) declaredBytes;
            collecting.acquired(chargedBytes);
        }
        maxCollectBytes = maxBytes;
        whenCollected = callback;
    }

    /**
     * Returns whether a body of this length is charged to the memory budget. Small bodies are exempt, because they use
     * little more memory than the connection itself.
     */
    static boolean isChargedToBudget(long declaredBytes) {
        return declaredBytes < 0 || declaredBytes > MAX_UNCHARGED_BYTES;
    }

    private void stopCollecting() {
        if (chargedBytes > 0) collecting.released(chargedBytes);
        chargedBytes = 0;
    }

    void stream(BodyQueue target) {
        mode = Mode.STREAMING;
        queue = target;
        queueFull = true;
    }

    void queueHasSpace() {
        queueFull = false;
    }

    /** Discards the rest of the body after the response has been sent. */
    void discard() {
        releaseTargets();
        if (mode != Mode.COMPLETE) mode = Mode.DISCARDING;
    }

    /** The result of {@link #accept}. */
    enum Accepted {
        YES,
        TOO_LARGE,
        TOO_MUCH_DISCARDED
    }

    /** Accepts a body fragment and takes ownership of the buffer. */
    Accepted accept(ByteBuf piece, ByteBufAllocator allocator, long maxBodyBytes, int drainBytes) {
        int bytes = piece.readableBytes();
        receivedBytes += bytes;
        if (bytes == 0 || mode == Mode.COMPLETE || mode == Mode.UNDECIDED) {
            piece.release();
            return Accepted.YES;
        }
        if (mode == Mode.DISCARDING) {
            piece.release();
            discardedBytes += bytes;
            return discardedBytes > drainBytes ? Accepted.TOO_MUCH_DISCARDED : Accepted.YES;
        }
        if (receivedBytes > maxBodyBytes || (mode == Mode.COLLECTING && receivedBytes > maxCollectBytes)) {
            piece.release();
            return Accepted.TOO_LARGE;
        }
        if (mode == Mode.COLLECTING) gather(piece, allocator);
        else if (queue != null) queueFull = !queue.offer(piece);
        return Accepted.YES;
    }

    /**
     * Completes the body after its last fragment.
     *
     * @return the callback that is waiting for the collected body, or null if there is none
     */
    @Nullable
    Consumer<ByteBuf> end() {
        Mode previousMode = mode;
        mode = Mode.COMPLETE;
        stopCollecting();
        if (previousMode == Mode.STREAMING && queue != null) queue.complete();
        Consumer<ByteBuf> callback = previousMode == Mode.COLLECTING ? whenCollected : null;
        whenCollected = null;
        return callback;
    }

    /** Returns the collected bytes, transferring ownership to the caller. The buffer is empty if none were received. */
    ByteBuf takeCollected(ByteBufAllocator allocator) {
        ByteBuf taken = collected;
        collected = null;
        return taken == null ? allocator.buffer(0) : taken;
    }

    /**
     * Fails the body.
     *
     * @return whether a handler on the event loop was waiting for the collected body
     */
    boolean abort(RequestBodyException cause) {
        broken = true;
        stopCollecting();
        boolean waited = mode == Mode.COLLECTING;
        if (mode == Mode.STREAMING && queue != null) {
            queue.fail(() -> new RequestBodyException(cause.status(), String.valueOf(cause.getMessage())));
        }
        whenCollected = null;
        if (mode != Mode.COMPLETE) mode = Mode.DISCARDING;
        return waited;
    }

    boolean isBroken() {
        return broken;
    }

    /** Releases any bytes that no reader has consumed. */
    void releaseTargets() {
        stopCollecting();
        if (collected != null) collected.release();
        collected = null;
        whenCollected = null;
        if (queue != null) queue.close();
        queue = null;
    }

    private void gather(ByteBuf piece, ByteBufAllocator allocator) {
        boolean isEntireBody = collected == null && declaredBytes == piece.readableBytes();
        if (isEntireBody) {
            collected = piece;
            return;
        }
        if (collected == null) {
            // Grow the buffer as bytes arrive, so that a client cannot tie up memory just by declaring a large
            // Content-Length.
            int initialCapacity =
                    declaredBytes < 0 ? piece.readableBytes() : (int) Math.min(declaredBytes, INITIAL_BUFFER_BYTES);
            collected = allocator.buffer(initialCapacity, maxCollectBytes);
        }
        collected.writeBytes(piece);
        piece.release();
    }
}
