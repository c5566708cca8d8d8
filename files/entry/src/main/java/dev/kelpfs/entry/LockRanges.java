package dev.kelpfs.entry;

import dev.kelpfs.wire.filer.PosixLockRange;
import java.util.ArrayList;
import java.util.List;

/**
 * The arithmetic of file locks, on which filers and their clients must agree. Both bounds of a range are inclusive and
 * unsigned. Stateless.
 *
 * <p>Source: docs/protocol/filer.md, File locks.
 */
public final class LockRanges {
    private LockRanges() {}

    /** Returns whether two locks are of the same kind, and belong to the same owner in the same session. */
    public static boolean haveSameOwner(PosixLockRange one, PosixLockRange other) {
        return one.getIsFlock() == other.getIsFlock()
                && one.getSid() == other.getSid()
                && one.getOwner() == other.getOwner();
    }

    /** Returns whether two ranges have a byte in common. */
    public static boolean overlap(PosixLockRange one, PosixLockRange other) {
        return Long.compareUnsigned(one.getStart(), other.getEnd()) <= 0
                && Long.compareUnsigned(other.getStart(), one.getEnd()) <= 0;
    }

    /** Removes a range from its owner's locks, and returns whether any was affected. */
    public static boolean remove(List<PosixLockRange> locks, PosixLockRange range) {
        List<PosixLockRange> rest = new ArrayList<>();
        boolean isAffected = locks.removeIf(lock -> {
            if (!haveSameOwner(lock, range) || !overlap(lock, range)) return false;
            if (Long.compareUnsigned(lock.getStart(), range.getStart()) < 0)
                rest.add(lock.toBuilder().setEnd(range.getStart() - 1).build());
            if (Long.compareUnsigned(lock.getEnd(), range.getEnd()) > 0)
                rest.add(lock.toBuilder().setStart(range.getEnd() + 1).build());
            return true;
        });
        locks.addAll(rest);
        return isAffected;
    }
}
