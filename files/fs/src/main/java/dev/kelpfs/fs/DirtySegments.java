package dev.kelpfs.fs;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Buffers a file's dirty data in memory as non-overlapping segments. Sequential writes extend a segment up to the chunk
 * size. Not thread-safe.
 */
final class DirtySegments {
    private static final int MIN_SEGMENT_BYTES = 4 << 10;

    private final int maxSegmentBytes;
    private final TreeMap<Long, Segment> segments = new TreeMap<>();
    private final List<Segment> full = new ArrayList<>();
    private long bytes;

    /** A buffered range. The array may be longer than the content, and may be written while it is being read. */
    static final class Segment {
        final long start;
        byte[] content;
        int length;

        Segment(long start, byte[] content, int length) {
            this.start = start;
            this.content = content;
            this.length = length;
        }

        long end() {
            return start + length;
        }

        /** Copies the overlapping bytes into a buffer that starts at the given file offset. */
        void copyTo(ByteBuffer part, long offset) {
            long from = Math.max(start, offset);
            long to = Math.min(end(), offset + part.limit());
            if (from < to) part.put((int) (from - offset), content, (int) (from - start), (int) (to - from));
        }
    }

    DirtySegments(int maxSegmentBytes) {
        this.maxSegmentBytes = maxSegmentBytes;
    }

    /** Returns the number of dirty bytes. */
    long bytes() {
        return bytes;
    }

    /** Estimates the memory in use, which for small segments is much more than their content. */
    long memoryBytes() {
        return bytes + (long) segments.size() * MIN_SEGMENT_BYTES;
    }

    int count() {
        return segments.size();
    }

    void write(long offset, ByteBuffer data) {
        long at = offset;
        while (data.hasRemaining()) {
            Map.Entry<Long, Segment> before = segments.floorEntry(at);
            Segment segment = before == null ? null : before.getValue();
            if (segment != null && at < segment.end()) {
                int count = (int) Math.min(data.remaining(), segment.end() - at);
                data.get(segment.content, (int) (at - segment.start), count);
                at += count;
                continue;
            }
            Long next = segments.higherKey(at);
            int gap = (int) Math.min(data.remaining(), next == null ? Long.MAX_VALUE : next - at);
            if (segment == null || segment.end() != at || segment.length == maxSegmentBytes) {
                // A large write is probably part of a sequential stream, so allocate a full segment up front to avoid
                // resizing.
                int initialCapacity = gap >= maxSegmentBytes / 2 ? maxSegmentBytes : Math.max(MIN_SEGMENT_BYTES, gap);
                segment = new Segment(at, new byte[Math.min(maxSegmentBytes, initialCapacity)], 0);
                segments.put(at, segment);
            }
            int count = Math.min(gap, maxSegmentBytes - segment.length);
            grow(segment, segment.length + count);
            data.get(segment.content, segment.length, count);
            segment.length += count;
            bytes += count;
            at += count;
            if (segment.length == maxSegmentBytes) full.add(segment);
        }
    }

    /** Removes and returns the segments that have reached the chunk size. */
    List<Segment> takeFull() {
        if (full.isEmpty()) return List.of();
        List<Segment> taken = List.copyOf(full);
        taken.forEach(this::remove);
        full.clear();
        return taken;
    }

    private void remove(Segment segment) {
        segments.remove(segment.start);
        bytes -= segment.length;
    }

    private void grow(Segment segment, int needed) {
        if (needed <= segment.content.length) return;
        int larger = (int) Math.min(maxSegmentBytes, Math.max(needed, 2L * segment.content.length));
        segment.content = Arrays.copyOf(segment.content, larger);
    }

    /** Returns the segments that overlap a range, in file order. */
    List<Segment> between(long from, long to) {
        if (segments.isEmpty()) return List.of();
        Long firstKey = segments.floorKey(from);
        List<Segment> found = new ArrayList<>();
        for (Segment segment :
                segments.subMap(firstKey == null ? from : firstKey, to).values()) {
            if (segment.end() > from) found.add(segment);
        }
        return found;
    }

    List<Segment> all() {
        return List.copyOf(segments.values());
    }

    /** Removes and returns all segments. */
    List<Segment> takeAll() {
        List<Segment> taken = all();
        segments.clear();
        bytes = 0;
        return taken;
    }

    /** Discards data past the new end of the file. */
    void truncate(long size) {
        for (Segment segment : List.copyOf(segments.tailMap(size, true).values())) remove(segment);
        Map.Entry<Long, Segment> last = segments.lowerEntry(size);
        if (last == null || last.getValue().end() <= size) return;
        bytes -= last.getValue().end() - size;
        last.getValue().length = (int) (size - last.getKey());
    }
}
