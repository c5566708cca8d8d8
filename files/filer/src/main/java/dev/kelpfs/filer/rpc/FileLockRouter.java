package dev.kelpfs.filer.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.replication.FilerGroup;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.lock.FileLockTable;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.PosixLockOp;
import dev.kelpfs.wire.filer.PosixLockResponse;
import dev.kelpfs.wire.kelp.EntriesGrpc;
import dev.kelpfs.wire.kelp.FileLockRequest;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Sends the file lock requests of mounts to the one filer that holds the lock table: the metadata leader. A new leader
 * starts with an empty table and, if any locks were held, a grace period in which the mounts reclaim them as after a restart.
 * Thread-safe.
 */
public final class FileLockRouter {
    private static final long RPC_TIMEOUT_SECONDS = 3;
    private static final EntryPath PROBE_PATH = EntryPath.parse("/etc");

    private final Optional<FilerGroup> group;
    private final Namespace namespace;
    private final RpcChannels channels;
    private final Ticker ticker;
    private final ChangeLog log;
    private final RandomGenerator random;

    /** When this filer became responsible for the locks. */
    @GuardedBy("this")
    private long sinceNanos;

    @GuardedBy("this")
    private @Nullable FileLockTable table;

    /** The leadership term that the table belongs to, or 0 while standalone. */
    @GuardedBy("this")
    private long term;

    public FileLockRouter(
            Optional<FilerGroup> group,
            Namespace namespace,
            ChangeLog log,
            RpcChannels channels,
            Ticker ticker,
            RandomGenerator random) {
        this.log = log;
        this.random = random;
        this.group = group;
        this.namespace = namespace;
        this.channels = channels;
        this.ticker = ticker;
        this.sinceNanos = ticker.nanos();
    }

    PosixLockResponse handle(FileLockRequest request) throws IOException, StatusException {
        Optional<FilerGroup.Leader> leader = leader();
        if (leader.isEmpty() || leader.get().isSelf()) return handle(table(leader), request);
        try {
            return EntriesGrpc.newBlockingStub(channels.to(leader.get().address()))
                    .withDeadlineAfter(RPC_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .lock(request);
        } catch (StatusRuntimeException e) {
            throw e.getStatus().asException();
        }
    }

    private PosixLockResponse handle(FileLockTable current, FileLockRequest request)
            throws IOException, StatusException {
        boolean mayLock = request.getRequest().getOp() == PosixLockOp.TRY_LOCK
                || request.getRequest().getLocksCount() > 0;
        Optional<PosixLockResponse> response = current.use(mayLock, locks -> LockCalls.file(locks, request));
        if (response.isEmpty()) discard(current);
        // An empty response makes the client try again.
        return response.orElse(PosixLockResponse.getDefaultInstance());
    }

    /** Spares the next leader its grace period if no locks are held. Call this every few seconds. */
    public void unmarkIfIdle() throws IOException {
        if (!log.isLeader() || !FileLockTable.isInUse(log)) return;
        Optional<FilerGroup.Leader> leader = leader();
        if (leader.isEmpty() || leader.get().isSelf()) table(leader).unmarkIfIdle();
    }

    /** Returns the confirmed leader, or empty if this filer has no Raft group. */
    private Optional<FilerGroup.Leader> leader() throws IOException {
        if (group.isPresent()) return group.get().leader();
        // A read fails if another filer has taken over an external store, and with it the locks.
        namespace.find(PROBE_PATH);
        return Optional.empty();
    }

    private synchronized FileLockTable table(Optional<FilerGroup.Leader> leader) throws IOException {
        if (leader.isPresent() && leader.get().term() > term) {
            term = leader.get().term();
            sinceNanos = leader.get().sinceNanos();
            table = null;
        }
        if (table == null)
            table = new FileLockTable(log, namespace.receipts().leases(), ticker, random.nextLong(), sinceNanos);
        return table;
    }

    private synchronized void discard(FileLockTable outdated) {
        if (!outdated.equals(table)) return;
        table = null;
        sinceNanos = ticker.nanos();
    }
}
