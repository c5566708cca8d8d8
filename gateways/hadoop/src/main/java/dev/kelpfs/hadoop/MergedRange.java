package dev.kelpfs.hadoop;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.hadoop.fs.FileRange;

/**
 * Adjacent ranges of a file that are read with a single request.
 *
 * @param ranges at least one range, in file order and non-overlapping
 */
record MergedRange(List<FileRange> ranges) {
    /** Maximum gap between merged ranges. Up to this size, one larger read is cheaper than two requests. */
    static final int MAX_GAP_BYTES = 64 << 10;
    /** Maximum size of one request, unless a single range is larger. */
    static final int MAX_BYTES = 4 << 20;

    long offset() {
        return ranges.get(0).getOffset();
    }

    int length() {
        FileRange last = ranges.get(ranges.size() - 1);
        return (int) (last.getOffset() + last.getLength() - offset());
    }

    /**
     * Merges nearby ranges.
     *
     * @throws IllegalArgumentException if any ranges overlap
     */
    static List<MergedRange> of(List<? extends FileRange> ranges) {
        List<FileRange> sorted = new ArrayList<>(ranges);
        sorted.sort(Comparator.comparingLong(FileRange::getOffset));
        List<MergedRange> merged = new ArrayList<>();
        List<FileRange> group = new ArrayList<>();
        long end = 0;
        for (FileRange range : sorted) {
            if (!group.isEmpty()) {
                if (range.getOffset() < end)
                    throw new IllegalArgumentException("ranges overlap at byte " + range.getOffset());
                boolean fits =
                        range.getOffset() + range.getLength() - group.get(0).getOffset() <= MAX_BYTES;
                if (range.getOffset() - end > MAX_GAP_BYTES || !fits) {
                    merged.add(new MergedRange(List.copyOf(group)));
                    group.clear();
                }
            }
            group.add(range);
            end = range.getOffset() + range.getLength();
        }
        if (!group.isEmpty()) merged.add(new MergedRange(List.copyOf(group)));
        return merged;
    }
}
