package dev.kelpfs.master.follower;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;

/** Probes another master for liveness, to detect a paused or partitioned process. Thread-safe. */
public final class MasterLivenessProbe {
    private static final int TIMEOUT_SECONDS = 1;

    private final RpcChannels channels;

    public MasterLivenessProbe(RpcChannels channels) {
        this.channels = channels;
    }

    /** Returns whether the master responds within one second. */
    public boolean isAlive(ServerAddress master) {
        try {
            SeaweedGrpc.newBlockingStub(channels.to(master))
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .ping(PingRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            return code != Status.Code.UNAVAILABLE && code != Status.Code.DEADLINE_EXCEEDED;
        }
    }
}
