package dev.kelpfs.chunks;

import dev.kelpfs.wire.filer.FileChunk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Determines which chunk is visible at each byte of a file: of all chunks covering the byte, the one with the highest
 * {@code modified_ts_ns} wins, and ties go to the chunk that is later in the list. Empty chunks are ignored, and
 * uncovered bytes read as zeros. Stateless.
 *
 * <p>Manifests are ignored because they hold no file data; resolve them first with {@link ChunkManifests}.
 *
 * <p>Source: docs/protocol/chunks.md, Chunk lists.
 */
public final class VisibleChunks {
    private VisibleChunks() {}

    /**
     * A range of a file that is read from one chunk.
     *
     * @param start start offset in the file, inclusive
     * @param end end offset in the file, exclusive
     */
    public record Extent(FileChunk chunk, long start, long end) {
        public long length() {
            return end - start;
        }

        /** Returns the offset of the extent within its chunk. */
        public long offsetInChunk() {
            return start - chunk.getOffset();
        }
    }

    /** A chunk and its index in the list. */
    private record Candidate(FileChunk chunk, int index) {
        private static final Comparator<Candidate> NEWEST_FIRST = Comparator.comparingLong(
                        (Candidate candidate) -> candidate.chunk.getModifiedTsNs())
                .thenComparingInt(Candidate::index)
                .reversed();

        long start() {
            return Math.max(0, chunk.getOffset());
        }

        long end() {
            return endOf(chunk);
        }
    }

    /** Returns the visible extents, non-overlapping and ordered by offset. */
    public static List<Extent> of(List<FileChunk> chunks) {
        return between(chunks, 0, Long.MAX_VALUE);
    }

    /**
     * Returns the visible extents within a byte range of the file.
     *
     * @param from start offset, inclusive
     * @param to end offset, exclusive
     */
    public static List<Extent> between(List<FileChunk> chunks, long from, long to) {
        List<Candidate> candidates = new ArrayList<>(chunks.size());
        for (int i = 0; i < chunks.size(); i++) {
            Candidate candidate = new Candidate(chunks.get(i), i);
            boolean hasData = !candidate.chunk.getIsChunkManifest() && candidate.start() < candidate.end();
            if (hasData && candidate.start() < to && candidate.end() > from) candidates.add(candidate);
        }
        candidates.sort(Comparator.comparingLong(Candidate::start));
        return sweep(candidates, from, to);
    }

    /** Returns the chunks with no visible bytes, including empty chunks, in list order. Never includes manifests. */
    public static List<FileChunk> hidden(List<FileChunk> chunks) {
        Set<FileChunk> visible = Collections.newSetFromMap(new IdentityHashMap<>());
        of(chunks).forEach(extent -> visible.add(extent.chunk));
        return chunks.stream()
                .filter(chunk -> !chunk.getIsChunkManifest() && !visible.contains(chunk))
                .toList();
    }

    /** Returns the exclusive end offset of a chunk in its file, saturating on overflow. */
    static long endOf(FileChunk chunk) {
        // The size is unsigned on the wire.
        long end = chunk.getOffset() + chunk.getSize();
        return chunk.getSize() < 0 || end < chunk.getOffset() ? Long.MAX_VALUE : end;
    }

    /**
     * Runs a sweep line over the chunk boundaries. A priority queue holds the chunks covering the current range, newest
     * first.
     */
    private static List<Extent> sweep(List<Candidate> byStart, long from, long to) {
        long[] boundaries = boundaries(byStart, from, to);
        PriorityQueue<Candidate> covering = new PriorityQueue<>(Candidate.NEWEST_FIRST);
        List<Extent> extents = new ArrayList<>(byStart.size());
        int next = 0;
        for (int i = 0; i + 1 < boundaries.length; i++) {
            long start = boundaries[i];
            while (next < byStart.size() && byStart.get(next).start() <= start) covering.add(byStart.get(next++));
            while (!covering.isEmpty() && covering.element().end() <= start) covering.remove();
            if (!covering.isEmpty()) append(extents, covering.element().chunk, start, boundaries[i + 1]);
        }
        return extents;
    }

    private static long[] boundaries(List<Candidate> candidates, long from, long to) {
        long[] all = new long[candidates.size() * 2];
        for (int i = 0; i < candidates.size(); i++) {
            all[2 * i] = Math.max(from, candidates.get(i).start());
            all[2 * i + 1] = Math.min(to, candidates.get(i).end());
        }
        return Arrays.stream(all).sorted().distinct().toArray();
    }

    private static void append(List<Extent> extents, FileChunk chunk, long start, long end) {
        int last = extents.size() - 1;
        if (last >= 0 && extents.get(last).chunk == chunk && extents.get(last).end == start) {
            extents.set(last, new Extent(chunk, extents.get(last).start, end));
        } else {
            extents.add(new Extent(chunk, start, end));
        }
    }
}
