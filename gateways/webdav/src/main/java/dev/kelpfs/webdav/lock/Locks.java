package dev.kelpfs.webdav.lock;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.HttpException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** All locks at one moment. Immutable. */
public record Locks(List<Lock> all, long nowSeconds) {
    private static final int LOCKED = 423;

    /** The tokens that a request brings, and whose they must be. */
    public record Submitted(Collection<String> tokens, String holder) {}

    public Locks {
        all = List.copyOf(all);
    }

    /** @throws HttpException 423 if a lock covers the path and the request does not have its token */
    public void requireUnlocked(EntryPath path, Submitted by) {
        List<Lock> covering = all.stream().filter(lock -> lock.covers(path)).toList();
        if (!covering.isEmpty() && covering.stream().noneMatch(lock -> isUsable(lock, by))) {
            throw new HttpException(LOCKED, path + " is locked; send its lock token in the If header");
        }
    }

    /** The same for a new or deleted name, which changes its directory too. */
    public void requireNameUnlocked(EntryPath path, Submitted by) {
        requireUnlocked(path, by);
        requireUnlocked(path.parent(), by);
    }

    /** The same for everything at and below a path that is deleted or moved. */
    public void requireTreeUnlocked(EntryPath path, Submitted by) {
        requireNameUnlocked(path, by);
        all.stream().filter(lock -> lock.isAtOrBelow(path)).forEach(lock -> requireUnlocked(lock.path(), by));
    }

    /** Whether a new lock of this kind is impossible because of another one. */
    boolean isTaken(EntryPath path, boolean isDeep, boolean isShared) {
        return all.stream().filter(lock -> lock.covers(path) || (isDeep && lock.isAtOrBelow(path)))
                .anyMatch(lock -> !lock.isShared() || !isShared);
    }

    /** The lock of this token, if it covers the path. */
    public Optional<Lock> find(String token, EntryPath path) {
        return all.stream().filter(lock -> lock.token().equals(token) && lock.covers(path)).findFirst();
    }

    /** The value of the property {@code lockdiscovery}. @param address gives the URL path of an entry */
    public String describe(EntryPath path, Function<EntryPath, String> address) {
        StringBuilder out = new StringBuilder();
        all.stream().filter(lock -> lock.covers(path)).forEach(lock -> out.append(lock.xml(nowSeconds, address)));
        return out.toString();
    }

    static boolean isUsable(Lock lock, Submitted by) {
        return lock.holder().equals(by.holder) && by.tokens.contains(lock.token());
    }
}
