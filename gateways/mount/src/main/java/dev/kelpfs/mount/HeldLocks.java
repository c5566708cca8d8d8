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
    private static final class OfFile {
        final String key;
        final List<PosixLockRange> ranges = new ArrayList<>();

        OfFile(String key) {
            this.key = key;
        }
    }

    private final Map<Long, OfFile> files = new HashMap<>();

    /**
     * Returns the key under which a file is locked.
     *
     * @param defaultKey the key to use if the file is not locked yet
     */
    synchronized String key(long node, String usual) {
        OfFile file = files.get(node);
        return file == null ? usual : file.key;
    }

    synchronized boolean has(long node, long owner, boolean isFlock) {
        OfFile file = files.get(node);
        return file != null && file.ranges.stream().anyMatch(held -> held.getOwner() == owner && held.getIsFlock() == isFlock);
    }

    synchronized void add(long node, String key, PosixLockRange lock) {
        OfFile file = files.computeIfAbsent(node, id -> new OfFile(key));
        cut(file.ranges, lock);
        file.ranges.add(lock);
    }

    synchronized void remove(long node, PosixLockRange range) {
        OfFile file = files.get(node);
        if (file == null) return;
        cut(file.ranges, range);
        if (file.ranges.isEmpty()) files.remove(node);
    }

    /** Returns all locks, by lock key. */
    synchronized Map<String, List<PosixLockRange>> all() {
        Map<String, List<PosixLockRange>> all = new HashMap<>();
        for (OfFile file : files.values()) all.put(file.key, List.copyOf(file.ranges));
        return all;
    }

    /** Removes a range from its owner's locks. Both ends are inclusive and unsigned. */
    private static void cut(List<PosixLockRange> locks, PosixLockRange range) {
        List<PosixLockRange> rest = new ArrayList<>();
        locks.removeIf(lock -> {
            boolean isOther = lock.getOwner() != range.getOwner() || lock.getIsFlock() != range.getIsFlock()
                    || Long.compareUnsigned(lock.getStart(), range.getEnd()) > 0
                    || Long.compareUnsigned(range.getStart(), lock.getEnd()) > 0;
            if (isOther) return false;
            if (Long.compareUnsigned(lock.getStart(), range.getStart()) < 0) {
                rest.add(lock.toBuilder().setEnd(range.getStart() - 1).build());
            }
            if (Long.compareUnsigned(lock.getEnd(), range.getEnd()) > 0) rest.add(lock.toBuilder().setStart(range.getEnd() + 1).build());
            return true;
        });
        locks.addAll(rest);
    }
}
