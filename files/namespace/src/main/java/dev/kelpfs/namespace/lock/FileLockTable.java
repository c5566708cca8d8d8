package dev.kelpfs.namespace.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The {@link FileLocks} of one leader or one run of a filer. While locks may be held, the key {@code kelp.file-locks} has the
 * random id of their table. A successor that does not find the key has no locks to wait for, and skips the grace period.
 * Thread-safe.
 */
public final class FileLockTable {
    private static final ByteString KEY = ByteString.copyFromUtf8("kelp.file-locks");

    /** How long the key outlives the last request, so that a series of short locks writes it only once. */
    private static final Duration LINGER = Duration.ofSeconds(3);

    private final ChangeLog log;
    private final Ticker ticker;
    private final ByteString id;
    private final FileLocks locks;
    private final StoredLeases leases;

    @GuardedBy("this")
    private Set<Long> storedLeases;

    /** The value that this table last read or wrote; empty if none. */
    @GuardedBy("this")
    private ByteString known;

    @GuardedBy("this")
    private boolean isMarked;

    @GuardedBy("this")
    private long usedNanos;

    /**
     * Creates an empty table. The store must be current.
     *
     * @param startNanos when this filer became responsible for the locks
     */
    public FileLockTable(ChangeLog log, StoredLeases leases, Ticker ticker, long id, long startNanos)
            throws IOException {
        this.log = log;
        this.ticker = ticker;
        this.id = ByteString.copyFromUtf8(Long.toHexString(id));
        this.known = read(log.begin());
        this.locks = known.isEmpty() ? FileLocks.withoutGracePeriod(ticker) : new FileLocks(ticker, startNanos);
        this.usedNanos = startNanos;
        this.leases = leases;
        this.storedLeases = leases.read();
        locks.inherit(storedLeases);
    }

    /** Returns whether the local store has the key. Does not wait for other filers. */
    public static boolean isInUse(ChangeLog log) throws IOException {
        return !read(log.begin()).isEmpty();
    }

    private static ByteString read(StoreTransaction transaction) throws IOException {
        return transaction.stored().value(KEY).orElse(ByteString.EMPTY);
    }

    /** One request to the locks. */
    @FunctionalInterface
    public interface Request<T, X extends Exception> {
        T run(FileLocks locks) throws X;
    }

    /**
     * Runs a request.
     *
     * @param mayLock whether it may add locks
     * @return empty if another filer has granted locks in the meantime, in which case this table must be replaced
     */
    public synchronized <T, X extends Exception> Optional<T> use(boolean mayLock, Request<T, X> request)
            throws X, IOException {
        if (mayLock && !isMarked) {
            if (!replace(id)) return Optional.empty();
            isMarked = true;
        }
        if (mayLock) usedNanos = ticker.nanos();
        T response = request.run(locks);
        // A lease must be revoked in the store before a client learns that it has one of its locks.
        if (!locks.leases().equals(storedLeases)) {
            if (!leases.replace(storedLeases, locks.leases())) return Optional.empty();
            storedLeases = Set.copyOf(locks.leases());
        }
        return Optional.of(response);
    }

    /** Removes the key if no lock is held, and none can be reclaimed any more. */
    public synchronized void unmarkIfIdle() throws IOException {
        if (known.isEmpty() || !locks.isIdle() || ticker.since(usedNanos).compareTo(LINGER) < 0) return;
        isMarked = false;
        replace(ByteString.EMPTY);
    }

    /** Sets the key, unless another table has done so. */
    @GuardedBy("this")
    private boolean replace(ByteString value) throws IOException {
        StoreTransaction change = log.begin();
        ByteString current = read(change);
        if (!current.isEmpty() && !current.equals(known) && !current.equals(id)) return false;
        change.putValue(KEY, value);
        change.syncOnCommit();
        try {
            log.commit(change);
        } catch (ConflictException e) {
            return false;
        }
        known = value;
        return true;
    }
}
