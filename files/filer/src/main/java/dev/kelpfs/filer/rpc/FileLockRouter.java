package dev.kelpfs.filer.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.replication.FilerGroup;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.lock.FileLocks;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.PosixLockRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sends the file lock requests of mounts to the one filer that holds the lock table: the metadata leader. A new leader
 * starts with an empty table and a grace period, in which the mounts reclaim their locks as after a restart.
 * Thread-safe.
 */
final class FileLockRouter {
    private static final long RPC_TIMEOUT_SECONDS = 3;
    private static final EntryPath PROBE_PATH = EntryPath.parse("/etc");

    private final Optional<FilerGroup> group;
    private final Namespace namespace;
    private final RpcChannels channels;
    private final Ticker ticker;

    @GuardedBy("this")
    private FileLocks table;

    /** The leadership term that the table belongs to, or 0 while standalone. */
    @GuardedBy("this")
    private long term;

    FileLockRouter(Optional<FilerGroup> group, Namespace namespace, RpcChannels channels, Ticker ticker) {
        this.group = group;
        this.namespace = namespace;
        this.channels = channels;
        this.ticker = ticker;
        this.table = new FileLocks(ticker);
    }

    PosixLockResponse handle(PosixLockRequest request) throws IOException, StatusException {
        // A read fails if another filer has taken over an external store, and with it the locks.
        if (group.isEmpty()) namespace.find(PROBE_PATH);
        Optional<FilerGroup.Leader> leader = group.isPresent() ? group.get().leader() : Optional.empty();
        if (leader.isEmpty() || leader.get().isSelf()) return LockCalls.file(table(leader), request);
        try {
            return SeaweedFilerGrpc.newBlockingStub(channels.to(leader.get().address()))
                    .withDeadlineAfter(RPC_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .posixLock(request);
        } catch (StatusRuntimeException e) {
            throw e.getStatus().asException();
        }
    }

    private synchronized FileLocks table(Optional<FilerGroup.Leader> leader) {
        if (leader.isPresent() && leader.get().term() > term) {
            term = leader.get().term();
            table = new FileLocks(ticker, leader.get().sinceNanos());
        }
        return table;
    }
}
