package dev.kelpfs.hadoop;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides which part of the current block a flush stores. Storing only the new bytes would create one chunk per flush,
 * while rewriting the whole block would cause high write amplification. The new bytes are therefore merged with earlier
 * pieces that are less than twice as long, so that both the chunk count per block and the write amplification grow only
 * logarithmically with the block size. Not thread-safe.
 */
final class FlushedPieces {
    /** Stack of the start offsets of the stored pieces, with the latest on top. Pieces are contiguous. */
    private final Deque<Integer> starts = new ArrayDeque<>();

    private int end;

    /**
     * Records a flush of the block up to {@code newEnd}.
     *
     * @return the offset from which the block must be stored
     */
    int flush(int newEnd) {
        int start = end;
        while (!starts.isEmpty() && start - starts.element() < 2 * (newEnd - start)) start = starts.pop();
        starts.push(start);
        end = newEnd;
        return start;
    }

    /** Returns the offset up to which the block is stored. */
    int end() {
        return end;
    }

    /** Starts a new block. */
    void clear() {
        starts.clear();
        end = 0;
    }
}
