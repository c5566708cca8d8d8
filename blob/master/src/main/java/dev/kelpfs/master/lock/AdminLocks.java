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
 * Named locks with ten-second leases. A holder renews by presenting the token and timestamp of its last lease; this
 * also works after expiry, unless another client has acquired the lock since. Leases live in the leader's memory and do
 * not survive a change of leader or term. Thread-safe.
 *
 * <p>Source: docs/protocol/master.md, Admin locks.
 */
public final class AdminLocks {
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final int MAX_LOCKS = 1000;
    private static final int MAX_NAME_CHARS = 256;
    /** Client descriptions are truncated to this length. */
    private static final int MAX_TEXT_CHARS = 1024;
    /** Bit offset of the ownership id: the upper 32 bits of a token, which stay the same across renewals. */
    private static final int OWNERSHIP_SHIFT = 32;

    private static final long OWNERSHIP_ID_BOUND = 1L << 31;
    private static final long RENEWAL_ID_BOUND = 1L << OWNERSHIP_SHIFT;

    /** The result of a lease request. */
    public sealed interface Outcome {
        /**
         * The lease was granted.
         *
         * @param token non-zero; together with the timestamp it identifies the holder in later requests
         * @param sinceEpochNanos wall-clock time of the grant, in nanoseconds since the epoch
         */
        record Leased(long token, long sinceEpochNanos) implements Outcome {
            /**
             * Returns whether this lease is an uninterrupted renewal of the given lease, with no other holder in
             * between.
             */
            public boolean continues(Leased before) {
                return token >>> OWNERSHIP_SHIFT == before.token >>> OWNERSHIP_SHIFT;
            }
        }

        /**
         * Another client holds the lock.
         *
         * @param message the holder's description of its operation
         */
        record Held(String client, String message) implements Outcome {}

        /** The limit on held locks has been reached. */
        record TooMany(int locks) implements Outcome {}
    }

    /** The holder of a lock. */
    public record Holder(String name, String client, String message) {}

    /** A lease's token and timestamp, which the holder presents to renew it. */
    private record Proof(long token, long sinceEpochNanos) {}

    /**
     * A granted lease.
     *
     * @param previous the proof sent with the request; still accepted, in case the client never received the response
     */
    private record Lease(Proof current, Proof previous, long leasedNanos, long term, String client, String message) {}

    private final Ticker ticker;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final LongSupplier term;

    @GuardedBy("this")
    private final Map<String, Lease> leases = new HashMap<>();

    /**
     * Creates an empty lock table.
     *
     * @param random generates tokens; must be thread-safe
     * @param term supplies this master's current leadership term
     */
    public AdminLocks(Ticker ticker, InstantSource clock, RandomGenerator random, LongSupplier term) {
        this.ticker = ticker;
        this.clock = clock;
        this.random = random;
        this.term = term;
    }

    /**
     * Acquires or renews a lock. A holder that missed the last response can renew by resending the same token.
     *
     * @param previousToken the token of the last lease, sent along with its timestamp; 0 on the first request
     * @throws IllegalArgumentException if the name is too long
     */
    public synchronized Outcome lease(
            String name, String client, String message, long previousToken, long previousSince) {
        checkName(name);
        Proof previous = new Proof(previousToken, previousSince);
        // The previous holder may renew an expired lease, as long as no other client has acquired the lock.
        Optional<Lease> own = Optional.ofNullable(leases.get(name))
                .filter(lease -> lease.term == term.getAsLong() && matches(lease, previous));
        Optional<Lease> others = own.isPresent() ? Optional.empty() : validLease(name);
        if (others.isPresent()) return new Outcome.Held(others.get().client, others.get().message);
        if (leases.size() >= MAX_LOCKS && !leases.containsKey(name)) {
            leases.values().removeIf(lease -> !isValid(lease));
            if (leases.size() >= MAX_LOCKS) return new Outcome.TooMany(leases.size());
        }
        long ownershipId = own.map(lease -> lease.current.token >>> OWNERSHIP_SHIFT)
                .orElseGet(() -> random.nextLong(1, OWNERSHIP_ID_BOUND));
        Proof current =
                new Proof(ownershipId << OWNERSHIP_SHIFT | random.nextLong(RENEWAL_ID_BOUND), EpochNanos.now(clock));
        leases.put(
                name,
                new Lease(current, previous, ticker.nanos(), term.getAsLong(), truncate(client), truncate(message)));
        return new Outcome.Leased(current.token, current.sinceEpochNanos);
    }

    /** Releases a lock. Does nothing if the token and timestamp do not match the lease. */
    public synchronized void release(String name, long token, long since) {
        validLease(name)
                .filter(lease -> matches(lease, new Proof(token, since)))
                .ifPresent(_ -> leases.remove(name));
    }

    /** Returns whether the given lease is the lock's current or previous lease and the lock has not expired. */
    public synchronized boolean isHeld(String name, Outcome.Leased lease) {
        return validLease(name)
                .filter(valid -> matches(valid, new Proof(lease.token, lease.sinceEpochNanos)))
                .isPresent();
    }

    /** Returns the holder of a lock, or empty if it is free. */
    public synchronized Optional<Holder> holder(String name) {
        return validLease(name).map(lease -> new Holder(name, lease.client, lease.message));
    }

    /** Returns the holders of all locks, sorted by lock name. */
    public synchronized List<Holder> holders() {
        return leases.keySet().stream()
                .sorted()
                .flatMap(name -> holder(name).stream())
                .toList();
    }

    /** Returns the clients that currently hold a lock. */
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
