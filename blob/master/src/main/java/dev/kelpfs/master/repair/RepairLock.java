package dev.kelpfs.master.repair;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.lock.AdminLocks;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Holds the admin lock while the master repairs volumes, to exclude concurrent administrative changes. A dedicated
 * thread renews the lease until the lock is closed. Thread-safe.
 */
final class RepairLock implements AutoCloseable {
    /** Name of the admin lock, shared with {@code weed shell}. */
    private static final String NAME = "shell";

    private static final String CLIENT = "the master leader";
    private static final Duration RENEW_INTERVAL = Duration.ofSeconds(3);

    private final AdminLocks locks;
    private final Ticker ticker;
    private final AtomicReference<AdminLocks.Outcome.@Nullable Leased> lease = new AtomicReference<>();
    private final Thread renewer =
            Thread.ofVirtual().name("kelp-master-repair-lock").unstarted(this::renew);

    private RepairLock(AdminLocks locks, Ticker ticker, AdminLocks.Outcome.Leased first) {
        this.locks = locks;
        this.ticker = ticker;
        lease.set(first);
    }

    /** The result of an attempt to acquire the lock. */
    sealed interface Attempt {
        record Acquired(RepairLock lock) implements Attempt {}

        /**
         * The lock is not available.
         *
         * @param holder the holder and its current activity
         */
        record Denied(String holder) implements Attempt {}
    }

    static Attempt tryAcquire(AdminLocks locks, Ticker ticker) {
        return switch (locks.lease(NAME, CLIENT, "restoring volume replicas", 0, 0)) {
            case AdminLocks.Outcome.Leased first -> {
                RepairLock lock = new RepairLock(locks, ticker, first);
                lock.renewer.start();
                yield new Attempt.Acquired(lock);
            }
            case AdminLocks.Outcome.Held(var client, var message) ->
                new Attempt.Denied(message.isEmpty() ? client : client + " (" + message + ")");
            case AdminLocks.Outcome.TooMany(int count) ->
                new Attempt.Denied(count + " other clients (lock limit reached)");
        };
    }

    /**
     * Returns whether the lease is still valid. Returns false while a renewal is overdue, since another client could
     * then acquire the lock.
     */
    boolean isHeld() {
        AdminLocks.Outcome.Leased held = lease.get();
        return held != null && locks.isHeld(NAME, held);
    }

    private void renew() {
        try {
            for (AdminLocks.Outcome.Leased held = lease.get(); held != null; held = lease.get()) {
                ticker.sleep(RENEW_INTERVAL);
                AdminLocks.Outcome renewed =
                        locks.lease(NAME, CLIENT, "restoring volume replicas", held.token(), held.sinceEpochNanos());
                if (renewed instanceof AdminLocks.Outcome.Leased now) {
                    if (now.continues(held) && lease.compareAndSet(held, now)) continue;
                    // Release the new lease: either another client held the lock in between, or this lock was closed.
                    locks.release(NAME, now.token(), now.sinceEpochNanos());
                }
                lease.compareAndSet(held, null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        renewer.interrupt();
        AdminLocks.Outcome.Leased held = lease.getAndSet(null);
        if (held != null) locks.release(NAME, held.token(), held.sinceEpochNanos());
    }
}
