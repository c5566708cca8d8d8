package dev.kelpfs.namespace.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.wire.filer.Lock;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Named distributed locks with leases. The owner renews its lease with a token that changes on every renewal. Locks and
 * their monotonically increasing fencing numbers are persisted and survive a restart. Thread-safe. Source:
 * docs/protocol/filer.md, Named locks.
 */
public final class NamedLocks {
    private static final String KEY_PREFIX = "kelp.lock.";
    private static final ByteString GENERATION_KEY = ByteString.copyFromUtf8("kelp.lock-generation");
    private static final Duration MAX_LEASE = Duration.ofHours(24);
    /** Number of grants between sweeps of expired locks. */
    private static final int GRANTS_PER_SWEEP = 1000;

    private static final Comparator<Lock> AGE =
            Comparator.comparingLong(Lock::getGeneration).thenComparingLong(Lock::getSeq);

    private final ChangeLog log;
    private final InstantSource clock;
    private final RandomGenerator random;
    /** The names of the locks granted here since startup, which are removed once they expire. */
    @GuardedBy("this")
    private final Set<String> granted = new HashSet<>();

    @GuardedBy("this")
    private int stored;

    public NamedLocks(ChangeLog log, InstantSource clock, RandomGenerator random) {
        this.log = log;
        this.clock = clock;
        this.random = random;
    }

    /** Thrown when a lock request is rejected. Carries the lock's current owner, if any. */
    public static final class LockRejectedException extends Exception {
        private static final long serialVersionUID = 1;
        private final String owner;

        LockRejectedException(String reason, String owner) {
            super(reason, null, false, false);
            this.owner = owner;
        }

        public String owner() {
            return owner;
        }
    }

    /**
     * Acquires a lock or renews its lease.
     *
     * @param token the token from the last grant, or empty to acquire the lock
     * @return the grant, with its new token
     */
    public synchronized Lock lock(String name, Duration time, String owner, String token)
            throws LockRejectedException, IOException {
        return transact(change -> grant(change, name, time, owner, token));
    }

    private synchronized Lock grant(StoreTransaction change, String name, Duration time, String owner, String token)
            throws LockRejectedException, IOException {
        Optional<Lock> held = find(change, name);
        if (held.isEmpty() && !token.isEmpty())
            throw new LockRejectedException("lock: non-empty token on a new lock", "");
        if (held.isPresent() && token.isEmpty()) {
            throw new LockRejectedException(
                    "lock already owned by " + held.get().getOwner(), held.get().getOwner());
        }
        if (held.isPresent()) requireToken(held.get(), token, "lock: token mismatch");
        long nanos = Math.clamp(time.toNanos(), EpochNanos.PER_SECOND, MAX_LEASE.toNanos());
        Lock grant = Lock.newBuilder()
                .setName(name)
                .setOwner(owner)
                .setRenewToken(new UUID(random.nextLong(), random.nextLong()).toString())
                .setExpiredAtNs(nowNanos() + nanos)
                .setGeneration(held.isPresent() ? held.get().getGeneration() : generation(change) + 1)
                .setSeq(held.isPresent() ? held.get().getSeq() + 1 : 1)
                .build();
        store(change, List.of(grant));
        return grant;
    }

    @GuardedBy("this")
    private void store(StoreTransaction change, List<Lock> grants) throws IOException {
        long highest = 0;
        for (Lock grant : grants) {
            if (++stored % GRANTS_PER_SWEEP == 0) sweep(change);
            change.putValue(key(grant.getName()), grant.toByteString());
            highest = Math.max(highest, grant.getGeneration());
            granted.add(grant.getName());
        }
        if (highest > generation(change))
            change.putValue(GENERATION_KEY, ByteString.copyFromUtf8(Long.toString(highest)));
    }

    private static long generation(StoreTransaction change) throws IOException {
        return change.entries()
                .value(GENERATION_KEY)
                .map(value -> Long.parseLong(value.toStringUtf8()))
                .orElse(0L);
    }

    @FunctionalInterface
    private interface Step<T, X extends Exception> {
        T run(StoreTransaction change) throws X, IOException;
    }

    /** Runs and commits a step, repeating it if it conflicts with another filer. */
    private <T, X extends Exception> T transact(Step<T, X> step) throws X, IOException {
        log.awaitCurrent();
        for (int attempt = 1; ; attempt++) {
            StoreTransaction change = log.begin(attempt);
            T result = step.run(change);
            try {
                if (change.size() > 0) log.commit(change);
                return result;
            } catch (ConflictException e) {
                if (attempt == ConflictException.MAX_ATTEMPTS) throw e;
            }
        }
    }

    /**
     * Takes over locks granted by another filer, along with their tokens, so that their owners can renew them here and
     * no other client can acquire them before they expire. If two grants have the same name, the higher generation
     * wins, with ties broken by renewal count. This filer's generation counter advances past every lock it takes over.
     */
    public synchronized void takeOver(Collection<Lock> locks) throws IOException {
        transact(change -> takeOver(change, locks));
    }

    private synchronized boolean takeOver(StoreTransaction change, Collection<Lock> locks) throws IOException {
        long now = nowNanos();
        Map<String, Lock> newer = new LinkedHashMap<>();
        for (Lock lock : locks) {
            Lock known = newer.get(lock.getName());
            Optional<Lock> held = known == null ? find(change, lock.getName()) : Optional.of(known);
            if (lock.getExpiredAtNs() <= now || (held.isPresent() && AGE.compare(lock, held.get()) <= 0)) continue;
            newer.put(
                    lock.getName(),
                    lock.toBuilder()
                            .clearIsBackup()
                            .setExpiredAtNs(Math.min(lock.getExpiredAtNs(), now + MAX_LEASE.toNanos()))
                            .build());
        }
        store(change, List.copyOf(newer.values()));
        return true;
    }

    /** Applies an unlock replicated from the granting filer, unless the lock has been granted again since. */
    public synchronized void released(Lock lock) throws IOException {
        transact(change -> {
            Optional<Lock> held = find(change, lock.getName());
            if (held.isPresent() && AGE.compare(lock, held.get()) >= 0)
                change.putValue(key(lock.getName()), ByteString.EMPTY);
            return true;
        });
    }

    /** Releases a lock. */
    public synchronized void unlock(String name, String token) throws LockRejectedException, IOException {
        transact(change -> {
            Lock held = find(change, name).orElseThrow(() -> new LockRejectedException("lock not found", ""));
            requireToken(held, token, "unlock: token mismatch");
            change.putValue(key(name), ByteString.EMPTY);
            return true;
        });
        granted.remove(name);
    }

    /** Returns the current owner of a lock. */
    public Optional<String> owner(String name) throws IOException {
        return transact(change -> find(change, name).map(Lock::getOwner));
    }

    private Optional<Lock> find(StoreTransaction change, String name) throws IOException {
        Optional<ByteString> value = change.entries().value(key(name));
        if (value.isEmpty()) return Optional.empty();
        return Optional.of(Lock.parseFrom(value.get())).filter(held -> held.getExpiredAtNs() > nowNanos());
    }

    /** Removes expired locks. */
    @GuardedBy("this")
    private void sweep(StoreTransaction change) throws IOException {
        for (String name : List.copyOf(granted)) {
            if (find(change, name).isPresent()) continue;
            change.putValue(key(name), ByteString.EMPTY);
            granted.remove(name);
        }
    }

    private static void requireToken(Lock held, String token, String message) throws LockRejectedException {
        if (!held.getRenewToken().equals(token)) throw new LockRejectedException(message, held.getOwner());
    }

    private static ByteString key(String name) {
        return ByteString.copyFromUtf8(KEY_PREFIX + name);
    }

    private long nowNanos() {
        return EpochNanos.now(clock);
    }
}
