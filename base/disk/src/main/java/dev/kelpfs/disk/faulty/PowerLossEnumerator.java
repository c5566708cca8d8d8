package dev.kelpfs.disk.faulty;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Exhaustively enumerates the possible outcomes of a power loss, one sequence of choices at a time. Simulate the power
 * loss, check the surviving files, and repeat while {@link #next()} returns true. Writes are torn either at three
 * points (after the first byte, in the middle, before the last byte) or after every byte. For writes of up to four
 * pages, every subset of surviving pages is tried. For longer writes, the cases are: only the first, middle or last
 * page survives; only one of those pages is lost; and alternate pages survive.
 */
public final class PowerLossEnumerator implements PowerLossChoices {
    private static final int MAX_PAGES_FOR_ALL_SUBSETS = 4;

    private final List<int[]> digits = new ArrayList<>(); // (value, bound) pairs
    private final boolean atEveryByte;
    private int position;

    /** Creates an enumerator that tears writes at three points. */
    public PowerLossEnumerator() {
        this(false);
    }

    private PowerLossEnumerator(boolean atEveryByte) {
        this.atEveryByte = atEveryByte;
    }

    /**
     * Creates an enumerator that tears writes after every byte. Suitable only for a few unsynced writes, because the
     * number of cases grows quickly.
     */
    public static PowerLossEnumerator tearingAtEveryByte() {
        return new PowerLossEnumerator(true);
    }

    @Override
    public int choose(int bound) {
        if (position == digits.size()) digits.add(new int[] {0, bound});
        int[] digit = digits.get(position++);
        if (digit[1] != bound)
            throw new IllegalStateException("this run diverged from the previous one; runs must be deterministic");
        return digit[0];
    }

    @Override
    public int tear(int length) {
        if (atEveryByte) return 1 + choose(length - 1);
        return switch (choose(Math.min(3, length - 1))) {
            case 0 -> length - 1;
            case 1 -> 1;
            default -> length / 2;
        };
    }

    @Override
    public BitSet pages(int count) {
        if (count <= MAX_PAGES_FOR_ALL_SUBSETS) return BitSet.valueOf(new long[] {1 + choose((1 << count) - 2)});
        int[] marked = {0, count / 2, count - 1};
        int choice = choose(2 * marked.length + 2);
        BitSet pages = new BitSet(count);
        if (choice < 2 * marked.length) {
            pages.set(marked[choice / 2]);
            if (choice % 2 == 1) pages.flip(0, count);
            return pages;
        }
        for (int page = choice % 2; page < count; page += 2) pages.set(page);
        return pages;
    }

    /** Advances to the next sequence of choices. Returns false once all sequences have been tried. */
    public boolean next() {
        while (digits.size() > position) digits.removeLast();
        position = 0;
        while (!digits.isEmpty()) {
            int[] last = digits.getLast();
            if (++last[0] < last[1]) return true;
            digits.removeLast();
        }
        return false;
    }
}
