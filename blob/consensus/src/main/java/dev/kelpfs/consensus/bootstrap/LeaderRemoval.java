package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Polling;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.master.RaftListClusterServersRequest;
import dev.kelpfs.wire.master.RaftRemoveServerRequest;
import dev.kelpfs.wire.master.RaftRemoveServerResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedBlockingStub;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Removes a former leader from the cluster by sending the request to its successor. A leader must not remove itself:
 * the Raft library would shut it down while holding a lock and wait for pending writes that need the same lock, which
 * can deadlock the master.
 */
final class LeaderRemoval {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    private final RpcChannels channels;
    private final Ticker ticker;

    LeaderRemoval(RpcChannels channels, Ticker ticker) {
        this.channels = channels;
        this.ticker = ticker;
    }

    /**
     * Sends the removal request to the new leader, retrying until the master is no longer a member. Retries are needed
     * because a new leader rejects membership changes until it is ready.
     *
     * @throws IOException on timeout
     */
    void request(ServerAddress leader, ServerAddress removed) throws IOException {
        RaftRemoveServerRequest request =
                RaftRemoveServerRequest.newBuilder().setId(removed.http()).build();
        try {
            new Polling(ticker, TIMEOUT, RETRY_DELAY).retry(StatusRuntimeException.class::isInstance, () -> {
                try {
                    return stub(leader).raftRemoveServer(request);
                } catch (StatusRuntimeException e) {
                    // An earlier attempt may have succeeded even though its response was lost.
                    if (isRemoved(leader, removed)) return RaftRemoveServerResponse.getDefaultInstance();
                    throw e;
                }
            });
        } catch (StatusRuntimeException e) {
            throw new IOException(
                    leader.http() + " is now the leader, but failed to remove " + removed.http() + ": "
                            + GrpcStatusText.of(e.getStatus()) + "; run the command again",
                    e);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while " + leader.http() + " was removing " + removed.http());
        }
    }

    private boolean isRemoved(ServerAddress leader, ServerAddress removed) {
        try {
            return stub(leader)
                    .raftListClusterServers(RaftListClusterServersRequest.getDefaultInstance())
                    .getClusterServersList()
                    .stream()
                    .noneMatch(member -> ServerAddress.parse(member.getId()).isSameServer(removed));
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    private SeaweedBlockingStub stub(ServerAddress leader) {
        return SeaweedGrpc.newBlockingStub(channels.to(leader))
                .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
