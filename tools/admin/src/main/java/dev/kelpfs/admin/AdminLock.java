package dev.kelpfs.admin;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.master.GetAdminLockStatusRequest;
import dev.kelpfs.wire.master.GetAdminLockStatusResponse;
import dev.kelpfs.wire.master.LeaseAdminTokenRequest;
import dev.kelpfs.wire.master.LeaseAdminTokenResponse;
import dev.kelpfs.wire.master.ReleaseAdminTokenRequest;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The admin lock, which allows only one shell at a time to change the cluster. It is a ten-second lease from the
 * leader, renewed by a background thread until released. If the lease expires because this host, the network or the
 * master is slow, it is renewed as soon as possible, and remains held if the master confirms that no other client
 * acquired it in the meantime. Thread-safe.
 *
 * <p>Source: docs/protocol/master.md, Admin locks.
 */
public final class AdminLock implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdminLock.class);
    private static final String NAME = "shell";
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final Duration RENEW_AFTER = Duration.ofSeconds(2);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    /**
     * Minimum remaining lease time required to start a cluster change, so that the request can complete in time. It
     * also limits the risk of relying on a lease from a deposed leader, since a new leader does not know about existing
     * locks.
     */
    private static final Duration MIN_REMAINING = Duration.ofSeconds(6);
    /** Maximum time a command waits for an overdue lease renewal. */
    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(30);
    /**
     * Shift that extracts the upper 32 bits of the lock token. A Kelp master keeps these bits unchanged until another
     * client acquires the lock.
     */
    private static final int HOLDER_ID_SHIFT = 32;

    private final MasterRpc masters;
    private final String clientName;
    private final Ticker ticker;

    /** Serializes renewals. If two ran concurrently, the response that arrived last could carry the older lease. */
    private final ReentrantLock renewal = new ReentrantLock();

    @GuardedBy("this")
    private @Nullable Lease lease;

    @GuardedBy("this")
    private boolean lost;

    @GuardedBy("this")
    private @Nullable Thread renewer;

    @GuardedBy("this")
    private String message = "";
    /** Error message of the last renewal; empty if it succeeded. */
    @GuardedBy("this")
    private String lastRenewalError = "";

    /**
     * A lease granted by the master.
     *
     * @param requestedNanos when the request was sent; to be safe, the lease duration is measured from this time
     */
    private record Lease(long token, long sinceEpochNanos, long requestedNanos) {
        boolean isValid(long nowNanos) {
            return nowNanos - requestedNanos < LEASE.toNanos();
        }

        boolean continues(Lease before) {
            return token >>> HOLDER_ID_SHIFT == before.token >>> HOLDER_ID_SHIFT;
        }
    }

    /**
     * Creates the lock.
     *
     * @param clientName holder name shown to other clients
     */
    public AdminLock(MasterRpc masters, String clientName, Ticker ticker) {
        this.masters = masters;
        this.clientName = clientName;
        this.ticker = ticker;
    }

    /** Returns whether the lock is definitely held. */
    public synchronized boolean isHeld() {
        return lease != null && lease.isValid(ticker.nanos());
    }

    /** Returns whether the lock was acquired and then lost, as opposed to released. */
    public synchronized boolean isLost() {
        return lost || (lease != null && !isHeld());
    }

    /** Returns the error message, with advice, for a command that has lost the lock. */
    public synchronized String lossMessage() {
        return "the admin lock was lost: it was not renewed in time"
                + (lastRenewalError.isEmpty() ? "" : " (" + lastRenewalError + ")")
                + " and another client may have acquired it; run lock and retry the command";
    }

    /**
     * Confirms, before a cluster change, that the lock is held and will remain so for a few more seconds. If a renewal
     * is overdue, waits for it.
     *
     * @return false if the lock is not held, or another client may have held it in the meantime
     */
    public boolean confirm() {
        long startNanos = ticker.nanos();
        try {
            while (true) {
                Lease now = current();
                if (now == null) return false;
                if (now.isValid(ticker.nanos() + MIN_REMAINING.toNanos())) return true;
                if (ticker.since(startNanos).compareTo(RENEWAL_TIMEOUT) >= 0) return false;
                if (!renew(now, CALL_TIMEOUT)) ticker.sleep(RETRY_AFTER);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized @Nullable Lease current() {
        return lease;
    }

    /** Sets the holder's current activity, which is shown to waiting clients. */
    public synchronized void setActivity(String activity) {
        message = activity;
    }

    /**
     * Acquires the lock, waiting while another shell holds it.
     *
     * @param onStatus receives a message when the holder changes, and when the lock is acquired after a wait
     * @throws ServerCallException if no master is reachable
     */
    public void acquire(Consumer<String> onStatus) throws ServerCallException, InterruptedException {
        String lastReported = "";
        while (!isHeld()) {
            try {
                Lease granted = request(true);
                synchronized (this) {
                    lease = granted;
                    lost = false;
                }
            } catch (ServerCallException e) {
                if (e.code() == Status.Code.UNAVAILABLE) throw e;
                String holder = holder().orElse("");
                if (holder.isEmpty() && e.code() != Status.Code.UNKNOWN) throw e;
                if (!holder.equals(lastReported) && !holder.isEmpty())
                    onStatus.accept("waiting for the lock, currently held by " + holder);
                lastReported = holder.isEmpty() ? lastReported : holder;
                ticker.sleep(RETRY_AFTER);
            }
        }
        if (!lastReported.isEmpty()) onStatus.accept("lock acquired");
        startRenewing();
    }

    /** Returns the current lock holder according to the master. */
    public Optional<String> holder() throws ServerCallException {
        GetAdminLockStatusRequest request =
                GetAdminLockStatusRequest.newBuilder().setLockName(NAME).build();
        GetAdminLockStatusResponse status = masters.callLeader(
                "lock status request", MasterRpc.SHORT_TIMEOUT, stub -> stub.getAdminLockStatus(request));
        if (!status.getIsLocked()) return Optional.empty();
        return Optional.of(
                status.getClientName() + (status.getMessage().isEmpty() ? "" : " (" + status.getMessage() + ")"));
    }

    /** Requests a new lease, or renews the current one. */
    private Lease request(boolean retryElsewhere) throws ServerCallException {
        LeaseAdminTokenRequest.Builder request =
                LeaseAdminTokenRequest.newBuilder().setLockName(NAME).setClientName(clientName);
        synchronized (this) {
            request.setMessage(message);
            if (lease != null) request.setPreviousToken(lease.token).setPreviousLockTime(lease.sinceEpochNanos);
        }
        long requestedNanos = ticker.nanos();
        LeaseAdminTokenRequest built = request.build();
        LeaseAdminTokenResponse granted = retryElsewhere
                ? masters.callLeader("lock", CALL_TIMEOUT, stub -> stub.leaseAdminToken(built))
                : masters.callLeaderOnce("lock renewal", CALL_TIMEOUT, stub -> stub.leaseAdminToken(built));
        return new Lease(granted.getToken(), granted.getLockTsNs(), requestedNanos);
    }

    private synchronized void startRenewing() {
        if (renewer != null) return;
        renewer = Thread.ofPlatform().daemon().name("kelp-shell-lock").start(this::renewUntilReleased);
    }

    private void renewUntilReleased() {
        try {
            Duration wait = RENEW_AFTER;
            while (true) {
                ticker.sleep(wait);
                Lease now = current();
                wait = now == null || renew(now, Duration.ZERO) ? RENEW_AFTER : RETRY_AFTER;
            }
        } catch (InterruptedException e) {
            // The lock was released.
        }
    }

    /**
     * Renews the lease unless another thread is already doing so.
     *
     * @param before the lease to renew
     * @param timeout how long to wait for a concurrent renewal to finish
     * @return false if no master responded
     */
    private boolean renew(Lease before, Duration timeout) throws InterruptedException {
        if (!renewal.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) return true;
        try {
            if (current() != before) return true;
            try {
                replace(before, request(false));
                setProblem("");
                return true;
            } catch (ServerCallException e) {
                LOG.debug("{}", e.getMessage());
                setProblem(String.valueOf(e.getMessage()));
                boolean rejected = ErrorCode.of(e) == ErrorCode.LOCK_HELD;
                if (rejected) lose(before);
                return rejected;
            }
        } finally {
            renewal.unlock();
        }
    }

    private synchronized void setProblem(String failure) {
        lastRenewalError = failure;
    }

    private void replace(Lease before, Lease renewed) throws ServerCallException {
        synchronized (this) {
            // A different lease means that the lock was released during the renewal.
            if (lease != before) return;
            if (before.isValid(ticker.nanos()) || renewed.continues(before)) {
                lease = renewed;
                return;
            }
        }
        // The lease lapsed, so another shell may have held the lock and changed the cluster.
        lose(before);
        releaseLease(renewed);
    }

    private synchronized void lose(Lease before) {
        if (lease != before) return;
        lease = null;
        lost = true;
    }

    /** Releases the lock if it is held. */
    public void release() throws ServerCallException {
        stopRenewing();
        Lease held;
        synchronized (this) {
            held = lease;
            lease = null;
            lost = false;
            message = "";
        }
        if (held != null) releaseLease(held);
    }

    private void releaseLease(Lease held) throws ServerCallException {
        if (!held.isValid(ticker.nanos())) return;
        ReleaseAdminTokenRequest request = ReleaseAdminTokenRequest.newBuilder()
                .setLockName(NAME)
                .setPreviousToken(held.token)
                .setPreviousLockTime(held.sinceEpochNanos)
                .build();
        masters.callLeaderOnce("unlock", CALL_TIMEOUT, stub -> stub.releaseAdminToken(request));
    }

    /**
     * Stops the renewal thread and waits for any in-flight renewal, which would otherwise supersede the lease being
     * released.
     */
    private void stopRenewing() {
        Thread stopping;
        synchronized (this) {
            stopping = renewer;
            renewer = null;
        }
        if (stopping == null) return;
        stopping.interrupt();
        Interrupts.join(stopping, CALL_TIMEOUT);
    }

    /** Like {@link #release}, but if no master responds, leaves the lease to expire. */
    @Override
    public void close() {
        try {
            release();
        } catch (ServerCallException e) {
            LOG.debug("{}", e.getMessage());
        }
    }
}
