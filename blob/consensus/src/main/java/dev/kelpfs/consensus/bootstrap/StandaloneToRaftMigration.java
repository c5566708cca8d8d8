package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.raft.RaftLog;
import dev.kelpfs.consensus.state.CommitWaiter;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateReplay;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MasterSnapshot;
import dev.kelpfs.wire.kelp.MastersGrpc;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Converts a standalone master into the first member of a Raft cluster that others can join. */
public final class StandaloneToRaftMigration {
    /** Single-member elections are fast; this timeout only covers a stalled host. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

    private StandaloneToRaftMigration() {}

    /**
     * Copies the state into a log whose only member is this master, then reads it back to verify it.
     *
     * @param log an open, empty log
     * @throws IOException if the copy is incomplete
     */
    public static void copyState(RaftLog log, MasterSnapshot state) throws IOException {
        awaitLeadership(log);
        for (MasterCommand command : StateReplay.commands(state)) {
            CommitWaiter.commit(
                    log, command, "the state of this standalone master could not be converted to a Raft log");
        }
        if (!StateReplay.isSame(state, log.read(MasterState::snapshot))) {
            throw new IOException("the state in the new Raft log does not match this standalone master's state;"
                    + " nothing was changed");
        }
    }

    private static void awaitLeadership(RaftLog log) throws IOException {
        CompletableFuture<Boolean> leads = new CompletableFuture<>();
        log.onLeadership(now -> {
            if (now instanceof Leadership.Leading) leads.complete(true);
        });
        try {
            leads.get(ELECTION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException(
                    "the single-member Raft cluster has no leader after " + ELECTION_TIMEOUT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while waiting to become leader of the single-member cluster");
        }
    }

    /**
     * Verifies that a master can be added, before anything is changed.
     *
     * @param clusterId this master's cluster id
     * @throws IOException if it does not respond or belongs to another cluster; the message includes a remedy
     */
    public static void check(RpcChannels channels, ServerAddress newcomer, ServerAddress self, String clusterId)
            throws IOException {
        try {
            Introduction introduction = MastersGrpc.newBlockingStub(channels.to(newcomer))
                    .withWaitForReady()
                    .withDeadlineAfter(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .introduce(Introduction.getDefaultInstance());
            if (introduction.getHasState() && !introduction.getClusterId().equals(clusterId)) {
                throw new IOException(newcomer.http() + " belongs to cluster " + introduction.getClusterId()
                        + ", but this master belongs to " + clusterId
                        + "; only a master with an empty directory can be added");
            }
        } catch (StatusRuntimeException e) {
            throw new IOException(
                    "no master responded at " + newcomer.grpc() + " within " + RESPONSE_TIMEOUT.toSeconds()
                            + " s; start one there with -peers=" + self.http() + "," + newcomer.http()
                            + " and an empty directory, then add it again",
                    e);
        }
    }
}
