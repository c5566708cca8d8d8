package dev.kelpfs.namespace.store.external;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.namespace.changelog.MetadataUnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A filer's exclusive lease on a database. Thread-safe.
 *
 * <p>The protocol needs no compare-and-set, so it works on every store. A filer acquires and renews the lease by first
 * writing its own {@link OwnerClaim} and then reading all claims, and holds it only if its claim is the latest. Of two
 * filers that do this concurrently, at least one sees the other. A lease runs from before the write, and a successor
 * waits longer than that after the last renewal that it saw, so leases never overlap. The clocks must run at about the
 * same rate, but need not agree. The latest claim is never deleted, so a deposed owner always finds a later one.
 *
 * <p>A lease cannot stop a write that is already on its way, so writes carry fencing tokens. Each renewal reserves a range
 * of them in the claim, which is used only if the renewal succeeds. A successor has therefore seen every range in use,
 * and starts above them.
 */
final class OwnerLease {
    static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(OwnerLease.class);
    private static final Duration DURATION = Duration.ofSeconds(3);
    /** How long a claim must stay unchanged before it is superseded. The excess over the lease covers clock drift. */
    private static final Duration TAKEOVER_DELAY = Duration.ofSeconds(4);

    /**
     * Upper bound of a random extra delay. Standby filers notice a failure at the same moment, and concurrent claims can
     * fence each other, so without it they could collide again and again.
     */
    private static final int MAX_JITTER_MILLIS = 1500;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Tokens per renewal. They count as microseconds, so a successor starts at most a second ahead of this clock. */
    private static final int RESERVED_TOKENS = 1_000_000;

    private final FilerStore database;
    private final InstantSource clock;
    private final StoreOwner self;
    private final String name;
    /** Serializes writes to the database. Fair, so that a busy writer cannot starve the renewals. */
    private final Lock writing = new ReentrantLock(true);

    @GuardedBy("writing")
    private long nextToken;

    /** The end of the last range that was written to the claim. */
    @GuardedBy("writing")
    private long claimedLimit;

    /** The end of the last range whose renewal succeeded. */
    @GuardedBy("writing")
    private long usableLimit;

    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private volatile long expiryNanos;
    private volatile boolean isAcquired;

    private OwnerLease(FilerStore database, InstantSource clock, StoreOwner self, String name) {
        this.clock = clock;
        this.database = database;
        this.self = self;
        this.name = name;
        this.expiryNanos = self.ticker().nanos();
    }

    /**
     * Acquires the lease, which takes a few seconds if the previous owner did not release it.
     *
     * @throws IOException if another filer holds it ({@link DatabaseInUseException}) or the database fails
     */
    static OwnerLease acquire(FilerStore database, InstantSource clock, StoreOwner self) throws IOException {
        List<OwnerClaim> expired = awaitExpiry(database, self);
        OwnerLease lease = new OwnerLease(
                database,
                clock,
                self,
                OwnerClaim.nameAfter(expired, self.random().nextLong()));
        try {
            lease.claim(expired);
        } catch (IOException e) {
            // Most stores reject the writes of a filer once a competing one has written.
            if (e instanceof DatabaseInUseException || expired.containsAll(lease.others(OwnerClaim.readAll(database))))
                throw e;
            throw new DatabaseInUseException(database.toString(), Optional.empty());
        }
        lease.isAcquired = true;
        return lease;
    }

    /** Returns the stored claims once none of them carries a lease. */
    private static List<OwnerClaim> awaitExpiry(FilerStore database, StoreOwner self) throws IOException {
        List<OwnerClaim> claims = OwnerClaim.readAll(database);
        if (claims.isEmpty() || claims.getLast().isReleased()) return claims;
        OwnerClaim latest = claims.getLast();
        long seenNanos = self.ticker().nanos();
        Duration delay = TAKEOVER_DELAY.plusMillis(self.random().nextInt(MAX_JITTER_MILLIS));
        boolean isLogged = false;
        while (true) {
            Duration remaining = delay.minus(self.ticker().since(seenNanos));
            pause(self, remaining.compareTo(POLL_INTERVAL) < 0 ? remaining : POLL_INTERVAL);
            Duration unchanged = self.ticker().since(seenNanos);
            claims = OwnerClaim.readAll(database);
            if (claims.isEmpty() || claims.getLast().isReleased()) return claims;
            if (!claims.getLast().equals(latest))
                throw new DatabaseInUseException(
                        database.toString(), claims.getLast().address());
            if (unchanged.compareTo(delay) >= 0) return claims;
            if (!isLogged && unchanged.toNanos() >= 2 * RENEWAL_INTERVAL.toNanos()) {
                LOG.info("waiting for the lease of the filer that last used {} to expire", database);
                isLogged = true;
            }
        }
    }

    private void claim(List<OwnerClaim> expired) throws IOException {
        skipTokensOf(expired);
        List<OwnerClaim> earlier = renew();
        long claimedNanos = self.ticker().nanos();
        // A claim that was written in the meantime may carry a lease, which its filer can no longer renew.
        boolean isContested = !expired.containsAll(earlier);
        while (isContested && self.ticker().since(claimedNanos).compareTo(TAKEOVER_DELAY) < 0) {
            pause(self, POLL_INTERVAL);
            earlier = renew();
        }
        delete(earlier);
    }

    private static void pause(StoreOwner self, Duration time) throws IOException {
        Interrupts.sleep(self.ticker(), time, "interrupted while waiting for the metadata store");
    }

    /** Renews the lease, or ends it if another filer has taken over. Call this every {@link #RENEWAL_INTERVAL}. */
    void maintain() throws IOException {
        if (hasEnded.get()) return;
        List<OwnerClaim> earlier = requireLatest();
        try {
            delete(renew());
        } catch (IOException e) {
            throw endIfDisplaced(earlier, e);
        }
    }

    /**
     * Ends the lease after a failed write if there are other claims. Even a claim that lost makes most stores reject
     * this filer's writes for good, so the filer must start over.
     */
    private IOException endIfDisplaced(List<OwnerClaim> others, IOException failure) {
        if (!others.isEmpty()) fence();
        return failure;
    }

    /** Extends the lease, reserves fencing tokens above those of all earlier claims, and returns those claims. */
    private List<OwnerClaim> renew() throws IOException {
        return renew(0);
    }

    private List<OwnerClaim> renew(int neededTokens) throws IOException {
        writing.lock();
        try {
            while (true) {
                if (hasEnded.get()) throw ended();
                long startNanos = self.ticker().nanos();
                nextToken = Math.max(nextToken, ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant()));
                // The limit always rises, which is how other filers recognize a renewal.
                claimedLimit = Math.max(claimedLimit + 1, nextToken + Math.max(RESERVED_TOKENS, neededTokens));
                database.write(List.of(
                        OwnerClaim.held(name, claimedLimit, self.address()).put()));
                List<OwnerClaim> earlier = requireLatest();
                // Repeats once for each filer that has renewed without seeing this claim.
                if (skipTokensOf(earlier)) continue;
                usableLimit = claimedLimit;
                expiryNanos = startNanos + DURATION.toNanos();
                return earlier;
            }
        } finally {
            writing.unlock();
        }
    }

    /** Moves past the tokens that other filers have reserved, and returns whether that was necessary. */
    private boolean skipTokensOf(List<OwnerClaim> others) {
        long limit = others.stream().mapToLong(OwnerClaim::tokenLimit).max().orElse(0);
        writing.lock();
        try {
            if (limit <= nextToken) return false;
            nextToken = limit;
            return true;
        } finally {
            writing.unlock();
        }
    }

    /** Deletes claims. They carry no fencing tokens, because their filers compete for the same keys. */
    private void delete(List<OwnerClaim> earlier) throws IOException {
        if (earlier.isEmpty()) return;
        writing.lock();
        try {
            if (hasEnded.get()) throw ended();
            database.write(earlier.stream().map(OwnerClaim::delete).toList());
        } finally {
            writing.unlock();
        }
    }

    /** Checks that no later claim exists, and returns the earlier ones. */
    private List<OwnerClaim> requireLatest() throws IOException {
        List<OwnerClaim> others = others(OwnerClaim.readAll(database));
        if (others.isEmpty() || others.getLast().name().compareTo(name) < 0) return others;
        if (!isAcquired)
            throw new DatabaseInUseException(
                    database.toString(), others.getLast().address());
        fence();
        throw ended();
    }

    private List<OwnerClaim> others(List<OwnerClaim> claims) {
        return claims.stream().filter(claim -> !claim.name().equals(name)).toList();
    }

    private void fence() {
        if (hasEnded.compareAndSet(false, true)) self.onFenced().accept(String.valueOf(ended().getMessage()));
    }

    private IOException ended() {
        return new MetadataUnavailableException("fenced: another filer now owns the metadata store " + database);
    }

    private boolean isExpired() {
        return self.ticker().nanos() - expiryNanos >= 0;
    }

    /**
     * Checks that no successor had started when this call began, so that everything read or written before it is
     * current. Costs a database request only while the lease is expired, and works even if the database is full.
     */
    void confirm() throws IOException {
        if (isExpired() && !hasEnded.get()) requireLatest();
        if (hasEnded.get()) throw ended();
    }

    /**
     * Writes to the database under the lease.
     *
     * @throws IOException also if a successor started during the write, since it may have missed the changes
     */
    void write(List<RowChange> changes) throws IOException {
        writing.lock();
        try {
            if (isExpired() || nextToken + changes.size() > usableLimit) renew(changes.size());
            if (hasEnded.get()) throw ended();
            long token = nextToken;
            nextToken += changes.size();
            writeConfirmed(changes, token);
        } finally {
            writing.unlock();
        }
    }

    private void writeConfirmed(List<RowChange> changes, long token) throws IOException {
        try {
            try {
                database.write(changes, token);
            } catch (IOException e) {
                // Report a takeover as such, so that clients turn to the successor.
                if (isDisplaced()) throw ended();
                throw e;
            }
            confirm();
        } catch (MetadataUnavailableException e) {
            throw new MetadataUnavailableException(e);
        }
    }

    private boolean isDisplaced() {
        try {
            confirm();
        } catch (IOException e) {
            LOG.debug("failed to confirm the lease", e);
        }
        return hasEnded.get();
    }

    /** Ends the lease, so that a successor can start immediately. */
    void release() throws IOException {
        if (hasEnded.get()) return;
        List<OwnerClaim> earlier = requireLatest();
        writing.lock();
        try {
            if (!hasEnded.compareAndSet(false, true)) return;
            database.write(List.of(OwnerClaim.released(name, claimedLimit).put()));
        } catch (IOException e) {
            // A filer that failed to start because it was displaced learns the reason only here.
            if (!earlier.isEmpty()) self.onFenced().accept(String.valueOf(ended().getMessage()));
            throw e;
        } finally {
            writing.unlock();
        }
    }
}
