package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Receives the body of the current request and passes it to its reader. Confined to the event loop. */
final class IncomingBody {
    private static final int FIRST_BUFFER_BYTES = 16 << 10;
    private static final int UNCOUNTED_BYTES = 4 << 10;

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
    private long announcedBytes;
    private long receivedBytes;
    private long discardedBytes;
    private int maxCollectBytes;
    private @Nullable ByteBuf collected;
    private @Nullable Consumer<ByteBuf> whenCollected;
    private @Nullable BodyQueue queue;
    private boolean queueFull;
    /** Bytes that this body takes of the budget for collected bodies. */
    private int countedBytes;

    /** @param collecting the budget that all collected bodies share */
    IncomingBody(BufferBudget collecting) {
        this.collecting = collecting;
    }

    /** Starts the body of a new request. @param lengthBytes as announced, {@link Request#UNKNOWN_LENGTH} for chunks */
    void begin(long lengthBytes) {
        mode = lengthBytes == 0 ? Mode.COMPLETE : Mode.UNDECIDED;
        broken = false;
        announcedBytes = lengthBytes;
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

    /** Whether the next piece can be accepted now. */
    boolean wantsBytes() {
        return switch (mode) {
            case COMPLETE, UNDECIDED -> false;
            case COLLECTING, DISCARDING -> true;
            case STREAMING -> !queueFull;
        };
    }

    /** Whether the rest of the body can still come and is small enough to be read and dropped. */
    boolean isDrainable(int drainBytes) {
        if (mode == Mode.COMPLETE) return !broken;
        return !broken && (announcedBytes < 0 || announcedBytes - receivedBytes <= drainBytes);
    }

    long receivedBytes() {
        return receivedBytes;
    }

    long announcedBytes() {
        return announcedBytes;
    }

    void collect(int maxBytes, Consumer<ByteBuf> then) {
        mode = Mode.COLLECTING;
        if (counts(announcedBytes)) {
            countedBytes = announcedBytes < 0 ? maxBytes : (int) announcedBytes;
            collecting.acquired(countedBytes);
        }
        maxCollectBytes = maxBytes;
        whenCollected = then;
    }

    /** Whether a body of this length counts towards the budget; smaller ones cost little more than their connection. */
    static boolean counts(long announcedBytes) {
        return announcedBytes < 0 || announcedBytes > UNCOUNTED_BYTES;
    }

    private void stopCollecting() {
        if (countedBytes > 0) collecting.released(countedBytes);
        countedBytes = 0;
    }

    void stream(BodyQueue target) {
        mode = Mode.STREAMING;
        queue = target;
        queueFull = true;
    }

    void queueHasRoom() {
        queueFull = false;
    }

    /** Drops the rest of the body, because the answer is sent. */
    void discard() {
        releaseTargets();
        if (mode != Mode.COMPLETE) mode = Mode.DISCARDING;
    }

    /** The result of {@link #accept}. */
    enum Accepted { YES, TOO_LARGE, TOO_MUCH_DISCARDED }

    /** Takes a piece over. */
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

    /** Ends the body after its last piece. @return the receiver of the collected body, if there is one */
    @Nullable Consumer<ByteBuf> end() {
        Mode was = mode;
        mode = Mode.COMPLETE;
        stopCollecting();
        if (was == Mode.STREAMING && queue != null) queue.complete();
        Consumer<ByteBuf> then = was == Mode.COLLECTING ? whenCollected : null;
        whenCollected = null;
        return then;
    }

    /** The collected bytes, which the caller now owns; empty if none came. */
    ByteBuf takeCollected(ByteBufAllocator allocator) {
        ByteBuf taken = collected;
        collected = null;
        return taken == null ? allocator.buffer(0) : taken;
    }

    /** Ends the body with an error. @return whether a handler on the event loop waited for the collected body */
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

    /** Frees the bytes that no reader has taken. */
    void releaseTargets() {
        stopCollecting();
        if (collected != null) collected.release();
        collected = null;
        whenCollected = null;
        if (queue != null) queue.close();
        queue = null;
    }

    private void gather(ByteBuf piece, ByteBufAllocator allocator) {
        boolean whole = collected == null && announcedBytes == piece.readableBytes();
        if (whole) {
            collected = piece;
            return;
        }
        if (collected == null) {
            // The buffer grows with the bytes that arrive, so a large Content-Length alone takes no memory.
            int likely = announcedBytes < 0 ? piece.readableBytes() : (int) Math.min(announcedBytes, FIRST_BUFFER_BYTES);
            collected = allocator.buffer(likely, maxCollectBytes);
        }
        collected.writeBytes(piece);
        piece.release();
    }
}
