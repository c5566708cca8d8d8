package dev.kelpfs.master.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Named locks, leased for ten seconds. A holder renews its lease with the token and time of the last one, and may do so after the ten
 * seconds too, unless another client had the lock since. Leases are kept in the leader's memory: they end when another master becomes
 * leader, or this one in a later term. Safe for all threads.
 *
 * <p>Source: docs/protocol/master.md, Admin locks.
 */
public final class AdminLocks {
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final int MAX_LOCKS = 1000;
    private static final int MAX_NAME_CHARS = 256;
    /** Longer descriptions of clients are cut to this length. */
    private static final int MAX_TEXT_CHARS = 1024;
    /** The upper half of a token stays the same as long as nobody else had the lock. */
    private static final int HOLD_SHIFT = 32;
    private static final long HOLDS = 1L << 31;
    private static final long RENEWALS = 1L << HOLD_SHIFT;

    /** The result of a request for a lease. */
    public sealed interface Outcome {
        /**
         * The client holds the lock now.
         *
         * @param token not 0; with the time it proves that a later request comes from the holder
         * @param sinceEpochNanos wall clock time of this lease, in nanoseconds since 1970
         */
        record Leased(long token, long sinceEpochNanos) implements Outcome {
            /** Whether nobody else had the lock between the two leases. */
            public boolean continues(Leased before) {
                return token >>> HOLD_SHIFT == before.token >>> HOLD_SHIFT;
            }
        }

        /** Another client holds the lock. @param message what the holder said about its work */
        record Held(String client, String message) implements Outcome {}

        /** Too many locks are held already. */
        record TooMany(int locks) implements Outcome {}
    }

    /** The holder of a lock. */
    public record Holder(String name, String client, String message) {}

    /** Token and time of a lease, which its holder sends to renew it. */
    private record Proof(long token, long sinceEpochNanos) {}

    /** @param previous what the client sent with its request: if the response is lost, the client still has only this */
    private record Lease(Proof current, Proof previous, long leasedNanos, long term, String client, String message) {}

    private final Ticker ticker;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final LongSupplier term;
    /** Guarded by this. */
    @GuardedBy("this")
    private final Map<String, Lease> leases = new HashMap<>();

    /**
     * @param random generates tokens; safe for all threads
     * @param term returns the current term of this master's leadership
     */
    public AdminLocks(Ticker ticker, InstantSource clock, RandomGenerator random, LongSupplier term) {
        this.ticker = ticker;
        this.clock = clock;
        this.random = random;
        this.term = term;
    }

    /**
     * Takes or renews a lock. A holder that did not receive the last response can renew the lock with what it sent then.
     *
     * @param previousToken the token of the last lease, to be sent with its time; 0 for a first request
     * @throws IllegalArgumentException if the name is too long
     */
    public synchronized Outcome lease(String name, String client, String message, long previousToken, long previousSince) {
        checkName(name);
        Proof previous = new Proof(previousToken, previousSince);
        // An expired lease stays until somebody else wants the lock.
        Optional<Lease> own = Optional.ofNullable(leases.get(name))
                .filter(lease -> lease.term == term.getAsLong() && matches(lease, previous));
        Optional<Lease> others = own.isPresent() ? Optional.empty() : validLease(name);
        if (others.isPresent()) return new Outcome.Held(others.get().client, others.get().message);
        if (leases.size() >= MAX_LOCKS && !leases.containsKey(name)) {
            leases.values().removeIf(lease -> !isValid(lease));
            if (leases.size() >= MAX_LOCKS) return new Outcome.TooMany(leases.size());
        }
        long hold = own.map(lease -> lease.current.token >>> HOLD_SHIFT).orElseGet(() -> random.nextLong(1, HOLDS));
        Proof current = new Proof(
                hold << HOLD_SHIFT | random.nextLong(RENEWALS), EpochNanos.now(clock));
        leases.put(name, new Lease(current, previous, ticker.nanos(), term.getAsLong(), truncate(client), truncate(message)));
        return new Outcome.Leased(current.token, current.sinceEpochNanos);
    }

    /** Releases a lock. Nothing happens if token and time are not those of the lease. */
    public synchronized void release(String name, long token, long since) {
        validLease(name).filter(lease -> matches(lease, new Proof(token, since))).ifPresent(_ -> leases.remove(name));
    }

    /** Whether this is the lease of the lock now, or the one before it, and has not expired. */
    public synchronized boolean isHeld(String name, Outcome.Leased lease) {
        return validLease(name).filter(valid -> matches(valid, new Proof(lease.token, lease.sinceEpochNanos))).isPresent();
    }

    /** The holder of a lock; empty if it is free. */
    public synchronized Optional<Holder> holder(String name) {
        return validLease(name).map(lease -> new Holder(name, lease.client, lease.message));
    }

    /** The holders of all locks, by name of the lock. */
    public synchronized List<Holder> holders() {
        return leases.keySet().stream().sorted().flatMap(name -> holder(name).stream()).toList();
    }

    /** The clients that hold a lock now. */
    public Set<String> clients() {
        return holders().stream().map(Holder::client).collect(Collectors.toCollection(TreeSet::new));
    }

    @GuardedBy("this")
    private Optional<Lease> validLease(String name) {
        return Optional.ofNullable(leases.get(name)).filter(this::isValid);
    }

    private boolean isValid(Lease lease) {
        return lease.term == term.getAsLong() && ticker.nanos() - lease.leasedNanos < LEASE.toNanos();
    }

    private static boolean matches(Lease lease, Proof proof) {
        return proof.token != 0 && (lease.current.equals(proof) || lease.previous.equals(proof));
    }

    private static void checkName(String name) {
        if (name.length() > MAX_NAME_CHARS) {
            throw new IllegalArgumentException(
                    "lock name must be at most " + MAX_NAME_CHARS + " characters, got " + name.length());
        }
    }

    private static String truncate(String text) {
        return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS);
    }
}
