package dev.kelpfs.mount;

import dev.kelpfs.wire.filer.PosixLockRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the locks that local processes hold on the filer, so that they can be reclaimed after a filer restart.
 * Thread-safe.
 */
final class HeldLocks {
    /** The locks on one file. Its lock key stays fixed while it is locked, even if the file is renamed. */
    private static final class LockedFile {
        final String key;
        final List<PosixLockRange> ranges = new ArrayList<>();

        LockedFile(String key) {
            this.key = key;
        }
    }

    private final Map<Long, LockedFile> files = new HashMap<>();

    /**
     * Returns the key under which a file is locked.
     *
     * @param defaultKey the key to use if the file is not locked yet
     */
    synchronized String key(long node, String defaultKey) {
        LockedFile file = files.get(node);
        return file == null ? defaultKey : file.key;
    }

    synchronized boolean has(long node, long owner, boolean isFlock) {
        LockedFile file = files.get(node);
        return file != null
                && file.ranges.stream().anyMatch(held -> held.getOwner() == owner && held.getIsFlock() == isFlock);
    }

    synchronized void add(long node, String key, PosixLockRange lock) {
        LockedFile file = files.computeIfAbsent(node, id -> new LockedFile(key));
        subtract(file.ranges, lock);
        file.ranges.add(lock);
    }

    synchronized void remove(long node, PosixLockRange range) {
        LockedFile file = files.get(node);
        if (file == null) return;
        subtract(file.ranges, range);
        if (file.ranges.isEmpty()) files.remove(node);
    }

    /** Returns all locks, by lock key. */
    synchronized Map<String, List<PosixLockRange>> all() {
        Map<String, List<PosixLockRange>> all = new HashMap<>();
        for (LockedFile file : files.values()) all.put(file.key, List.copyOf(file.ranges));
        return all;
    }

    /** Removes a range from its owner's locks. Both ends are inclusive and unsigned. */
    private static void subtract(List<PosixLockRange> locks, PosixLockRange range) {
        List<PosixLockRange> remainders = new ArrayList<>();
        locks.removeIf(lock -> {
            boolean isUnaffected = lock.getOwner() != range.getOwner()
                    || lock.getIsFlock() != range.getIsFlock()
                    || Long.compareUnsigned(lock.getStart(), range.getEnd()) > 0
                    || Long.compareUnsigned(range.getStart(), lock.getEnd()) > 0;
            if (isUnaffected) return false;
            if (Long.compareUnsigned(lock.getStart(), range.getStart()) < 0) {
                remainders.add(lock.toBuilder().setEnd(range.getStart() - 1).build());
            }
            if (Long.compareUnsigned(lock.getEnd(), range.getEnd()) > 0)
                remainders.add(lock.toBuilder().setStart(range.getEnd() + 1).build());
            return true;
        });
        locks.addAll(remainders);
    }
}
