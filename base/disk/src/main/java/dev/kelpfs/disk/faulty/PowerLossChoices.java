package dev.kelpfs.disk.faulty;

import java.util.BitSet;
import java.util.random.RandomGenerator;

/** Chooses which unsynced changes survive a power loss. */
public interface PowerLossChoices {
    /** Returns a number from 0 (inclusive) to {@code bound} (exclusive); 0 means that the change survives. */
    int choose(int bound);

    /**
     * Returns how many bytes of a torn write survive, from 1 to {@code length - 1}. Called only if {@code length} is at
     * least 2.
     */
    int tear(int length);

    /**
     * Returns the surviving pages of a write that spans {@code count} pages: at least one, but not all. Called only if
     * {@code count} is at least 2.
     */
    default BitSet pages(int count) {
        BitSet pages = new BitSet(count);
        for (int page = 0; page < count; page++) pages.set(page, choose(2) == 0);
        if (pages.isEmpty()) pages.set(choose(count));
        if (pages.cardinality() == count) pages.clear(choose(count));
        return pages;
    }

    /** Returns an instance that chooses at random. */
    static PowerLossChoices random(RandomGenerator random) {
        return new PowerLossChoices() {
            @Override
            public int choose(int bound) {
                return random.nextInt(bound);
            }

            @Override
            public int tear(int length) {
                return random.nextInt(1, length);
            }
        };
    }
}
