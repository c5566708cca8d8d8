package dev.kelpfs.master.follower;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.FailedWrite;
import dev.kelpfs.wire.kelp.FailedWriteNoted;
import dev.kelpfs.wire.kelp.MastersGrpc;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Asynchronously forwards clients' failed-write reports to the leader. A report is dropped if no leader is known or too
 * many are in flight: a new leader checks all servers anyway, and the next failed write triggers another report.
 * Thread-safe.
 */
public final class FailedWriteForwarder {
    private static final int MAX_IN_FLIGHT = 64;
    private static final int TIMEOUT_SECONDS = 2;

    private final LeaderTracker leaderTracker;
    private final RpcChannels channels;
    private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);

    public FailedWriteForwarder(LeaderTracker leaderTracker, RpcChannels channels) {
        this.leaderTracker = leaderTracker;
        this.channels = channels;
    }

    /** Sends the report to the leader, marked so that the receiver does not forward it again. */
    public void forward(FailedWrite report) {
        Optional<ServerAddress> leader = leaderTracker.current().map(LeaderTracker.Leader::address);
        if (leader.isEmpty() || !permits.tryAcquire()) return;
        MastersGrpc.newStub(channels.to(leader.get()))
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .reportFailedWrite(report.toBuilder().setForwarded(true).build(), new PermitRelease());
    }

    /** Releases the permit when the call ends. */
    private final class PermitRelease implements StreamObserver<FailedWriteNoted> {
        @Override
        public void onNext(FailedWriteNoted noted) {}

        @Override
        public void onError(Throwable lost) {
            permits.release();
        }

        @Override
        public void onCompleted() {
            permits.release();
        }
    }
}
