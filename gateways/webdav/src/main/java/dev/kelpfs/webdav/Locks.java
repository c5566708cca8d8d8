package dev.kelpfs.webdav;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.HttpException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A snapshot of all locks. Immutable. */
record Locks(List<Lock> all, long nowSeconds) {
    private static final int LOCKED = 423;

    /** The lock tokens submitted with a request, and the identity that submitted them. */
    record Submitted(Collection<String> tokens, String holder) {}

    public Locks {
        all = List.copyOf(all);
    }

    /**
     * Checks that the request may modify a path.
     *
     * @throws HttpException 423 if a lock covers the path and the request lacks its token
     */
    void requireUnlocked(EntryPath path, Submitted submitted) {
        List<Lock> covering = all.stream().filter(lock -> lock.covers(path)).toList();
        if (!covering.isEmpty() && covering.stream().noneMatch(lock -> isUsable(lock, submitted))) {
            throw new HttpException(LOCKED, path + " is locked; send its lock token in the If header");
        }
    }

    /**
     * Like {@link #requireUnlocked}, but for creating or deleting an entry, which also modifies its parent directory.
     */
    void requireNameUnlocked(EntryPath path, Submitted submitted) {
        requireUnlocked(path, submitted);
        requireUnlocked(path.parent(), submitted);
    }

    /** Like {@link #requireNameUnlocked}, but for everything at or below a path that is being deleted or moved. */
    void requireTreeUnlocked(EntryPath path, Submitted submitted) {
        requireNameUnlocked(path, submitted);
        all.stream().filter(lock -> lock.isAtOrBelow(path)).forEach(lock -> requireUnlocked(lock.path(), submitted));
    }

    /** Returns whether a new lock of this kind would conflict with an existing one. */
    boolean conflicts(EntryPath path, boolean isDeep, boolean isShared) {
        return all.stream()
                .filter(lock -> lock.covers(path) || (isDeep && lock.isAtOrBelow(path)))
                .anyMatch(lock -> !lock.isShared() || !isShared);
    }

    /** Returns the lock with this token, if it covers the path. */
    Optional<Lock> find(String token, EntryPath path) {
        return all.stream()
                .filter(lock -> lock.token().equals(token) && lock.covers(path))
                .findFirst();
    }

    /**
     * Returns the value of the {@code lockdiscovery} property.
     *
     * @param address maps an entry path to its URL path
     */
    String describe(EntryPath path, Function<EntryPath, String> address) {
        StringBuilder out = new StringBuilder();
        all.stream().filter(lock -> lock.covers(path)).forEach(lock -> out.append(lock.xml(nowSeconds, address)));
        return out.toString();
    }

    static boolean isUsable(Lock lock, Submitted submitted) {
        return lock.holder().equals(submitted.holder) && submitted.tokens.contains(lock.token());
    }
}
