package dev.kelpfs.chunks;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.time.Duration;

/**
 * Reads a stream into chunk buffers within the memory limit. A stream begins with small buffers, and gets memory for
 * whole chunks once it has proved to be fast. If memory is short, the stream is not read until its turn comes. If that
 * takes too long, or if the stream is slow while others are waiting, the chunk ends early. Slow streams have a separate
 * queue. Their data collects in the socket while they wait, so a longer queue yields larger chunks. Not thread-safe.
 */
final class ChunkSplitter {
    /** The first buffer needs no reservation. It is part of the cost of a connection. */
    private static final int FREE_BYTES = 4 << 10;

    private static final int MAX_SMALL_BYTES = 64 << 10;

    /** The burst that proves a stream to be fast. It exceeds what a slow client sends while it waits for its turn. */
    private static final int FAST_BURST_BYTES = 256 << 10;

    private static final Duration TRIAL_WAIT = Duration.ofSeconds(1);
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);
    private static final Duration MAX_SMALL_WAIT = Duration.ofMinutes(2);

    /**
     * How long a stream that got no small buffer may store tiny chunks to prove that it is fast. If these writes fall
     * behind, even a slow stream always has data ready.
     */
    private static final long MAX_TRIAL_NANOS = Duration.ofSeconds(10).toNanos();

    /** A burst ends when the stream has fallen a turn behind this pace, which is 250 KB/s. */
    private static final long BURST_NANOS_PER_BYTE = 4_000;

    /** How long a stream may take to fill a buffer while others are waiting for memory. */
    private static final long TURN_NANOS = Duration.ofSeconds(1).toNanos();

    /** Chunks end early only at multiples of the AES block size, as encrypted objects require. */
    private static final int ALIGNMENT_BYTES = 16;

    private final PushbackInputStream in;
    private final ChunkMemory memory;
    private final int chunkBytes;

    /** The expected length of the rest of the stream; negative if unknown. */
    private long remainingBytes;

    private long burstBytes;

    /** The time spent waiting for the bytes of the burst. */
    private long burstNanos;

    private boolean hasBeenSlow;
    private boolean hasLostTrialWait;
    private long lostTrialWaitNanos;

    private boolean hasEnded;

    /**
     * Creates a splitter.
     *
     * @param expectedBytes the length of the stream, or -1 if unknown; only a hint
     */
    ChunkSplitter(InputStream in, ChunkMemory memory, int chunkBytes, long expectedBytes) {
        this.in = new PushbackInputStream(in);
        this.memory = memory;
        this.chunkBytes = chunkBytes;
        this.remainingBytes = expectedBytes;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Reads the next chunk, which is empty only if the stream has ended. Its array has exactly its length. */
    ChunkBuffer next() throws IOException {
        ChunkBuffer buffer = new ChunkBuffer(memory, chunkBytes);
        boolean isFilled = false;
        try {
            fill(buffer, remainingBytes > 0 ? (int) Math.min(chunkBytes, remainingBytes) : chunkBytes);
            remainingBytes -= buffer.length;
            if (remainingBytes == 0 && !hasEnded) probeForEnd();
            buffer.resize(buffer.length);
            isFilled = true;
            return buffer;
        } finally {
            if (!isFilled) buffer.close();
        }
    }

    private void fill(ChunkBuffer buffer, int maxBytes) throws IOException {
        if (!isFast() && !fillSmall(buffer, maxBytes)) return;
        if (buffer.length == maxBytes) return;
        // A slow stream gets a whole chunk only if no other stream needs the memory.
        if (buffer.large.tryGrow(maxBytes, isFast() ? MAX_WAIT : Duration.ZERO)) {
            buffer.resize(maxBytes);
            buffer.small.close();
            buffer.slow.close();

            takeTurn(buffer, buffer.large);
        } else {
            fillSmall(buffer, maxBytes);
        }
    }

    private boolean isFast() {
        return burstBytes >= FAST_BURST_BYTES;
    }

    /** Returns false if the chunk must end, because the stream has ended or memory is short. */
    private boolean fillSmall(ChunkBuffer buffer, int maxChunkBytes) throws IOException {
        int maxBytes = Math.min(maxChunkBytes, MAX_SMALL_BYTES);
        if (buffer.length == 0) {
            buffer.resize(Math.min(maxBytes, FREE_BYTES));
            if (!takeTurn(buffer, buffer.small)) return false;
        }
        if (buffer.length == maxBytes) return true;
        boolean isOnTrial = isOnTrial();
        // A stream that has just delivered a small buffer in one burst will not hold the next one for long.
        ChunkMemory.Reservation queue = isOnTrial || burstBytes >= MAX_SMALL_BYTES ? buffer.small : buffer.slow;
        if (!(isOnTrial ? reserveForTrial(buffer, maxBytes) : queue.tryGrow(maxBytes, MAX_SMALL_WAIT))) return false;
        buffer.resize(maxBytes);
        return takeTurn(buffer, queue);
    }

    /** Returns whether the stream has yet to prove either fast or slow. */
    private boolean isOnTrial() {
        if (hasBeenSlow || isFast()) return false;
        return !hasLostTrialWait || memory.ticker().nanos() - lostTrialWaitNanos <= MAX_TRIAL_NANOS;
    }

    /** A stream that may still prove to be fast waits only briefly, and only once. */
    private boolean reserveForTrial(ChunkBuffer buffer, int bytes) throws IOException {
        if (buffer.small.tryGrow(bytes, hasLostTrialWait ? Duration.ZERO : TRIAL_WAIT)) return true;
        if (!hasLostTrialWait) lostTrialWaitNanos = memory.ticker().nanos();
        hasLostTrialWait = true;
        return false;
    }

    /** Fills the buffer, and returns false if the stream ended or had to give way before that. */
    private boolean takeTurn(ChunkBuffer buffer, ChunkMemory.Reservation reservation) throws IOException {
        int end = buffer.bytes.length;
        long startNanos = memory.ticker().nanos();
        long nowNanos = startNanos;
        while (buffer.length < end) {
            int count = in.read(buffer.bytes, buffer.length, end - buffer.length);
            if (count < 0) {
                hasEnded = true;
                return false;
            }
            buffer.length += count;

            long previousNanos = nowNanos;
            nowNanos = memory.ticker().nanos();
            extendBurst(count, nowNanos - previousNanos);
            if (end > FREE_BYTES && nowNanos - startNanos > TURN_NANOS && reservation.isContended()) {
                end = Math.min(end, (buffer.length + ALIGNMENT_BYTES - 1) / ALIGNMENT_BYTES * ALIGNMENT_BYTES);
                // A stream that has slowed down must prove itself again.
                burstBytes = Math.min(burstBytes, buffer.length);
                burstNanos = 0;
            }
        }
        return end == buffer.bytes.length;
    }

    private void extendBurst(int bytes, long nanos) {
        burstBytes += bytes;
        burstNanos += nanos;
        if (burstNanos <= TURN_NANOS + burstBytes * BURST_NANOS_PER_BYTE) return;
        burstBytes = 0;
        burstNanos = 0;
        hasBeenSlow = true;
    }

    private void probeForEnd() throws IOException {
        int next = in.read();
        if (next < 0) hasEnded = true;
        else in.unread(next);
    }
}
