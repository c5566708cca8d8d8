package dev.kelpfs.repair.step;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;

/**
 * Counts the live files in one replica that are missing or different in another. Files deleted in the second replica
 * are not counted, because the deletion is newer. Immutable.
 *
 * @param onlyInFirst number of files missing from the second replica
 * @param otherLength number of files with a different length in the second replica
 * @param example the key of one missing or different file
 */
record IndexDifference(long onlyInFirst, long otherLength, NeedleKey example) {
    static IndexDifference between(NeedleIndex first, NeedleIndex second) {
        long[] found = new long[3];
        first.forEach((keyBits, entry) -> {
            if (!IndexEntry.isLive(entry)) return;
            long other = second.find(keyBits);
            if (other == IndexEntry.ABSENT) found[0]++;
            else if (IndexEntry.isLive(other) && IndexEntry.bodyBytes(other) != IndexEntry.bodyBytes(entry)) found[1]++;
            else return;
            found[2] = keyBits;
        });
        return new IndexDifference(found[0], found[1], new NeedleKey(found[2]));
    }
}
