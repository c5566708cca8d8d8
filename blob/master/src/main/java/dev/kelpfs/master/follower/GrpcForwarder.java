package dev.kelpfs.master.follower;

import com.google.common.util.concurrent.ListenableFuture;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.ConnectFailures;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.rpc.RpcChannels;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Forwards unary gRPC calls to the leader, over at most one hop. Thread-safe; calls block. */
public final class GrpcForwarder {
    /** Header that marks a forwarded call, which the receiver does not forward again. */
    public static final Metadata.Key<String> FORWARDED =
            Metadata.Key.of("kelp-forwarded-by", Metadata.ASCII_STRING_MARSHALLER);

    private static final int TIMEOUT_SECONDS = 120;
    /** Timeout for a vacuum, which is disk-bound and may run for hours. Keepalives detect a dead leader sooner. */
    private static final int VACUUM_TIMEOUT_SECONDS = 24 * 3600;

    private final LeaderWaitQueue waitQueue;
    private final LeaderResponseWaiter responseWaiter;
    private final RpcChannels channels;
    private final Metadata headers = new Metadata();

    public GrpcForwarder(
            LeaderWaitQueue waitQueue, LeaderResponseWaiter responseWaiter, RpcChannels channels, ServerAddress self) {
        this.waitQueue = waitQueue;
        this.responseWaiter = responseWaiter;
        this.channels = channels;
        headers.put(FORWARDED, self.withBothPorts());
    }

    /**
     * Forwards a call and returns the leader's response.
     *
     * @param idempotent whether the call is safe to retry
     * @throws StatusRuntimeException the leader's error, or {@link NotLeader} if there was no leader
     */
    public <Q, A> A forward(MethodDescriptor<Q, A> method, Q request, boolean idempotent) throws InterruptedException {
        try {
            return waitQueue.callLeader(leader -> call(leader, method, request, idempotent));
        } catch (LeaderWaitQueue.NoLeaderException e) {
            throw NotLeader.status(String.valueOf(e.getMessage())).asRuntimeException();
        } catch (InterruptedException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private <Q, A> A call(LeaderTracker.Leader leader, MethodDescriptor<Q, A> method, Q request, boolean idempotent)
            throws LeaderWaitQueue.RetryableException, InterruptedException {
        ManagedChannel channel = channels.to(leader.address());
        boolean isVacuum = "VacuumVolume".equals(method.getBareMethodName());
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(
                isVacuum ? VACUUM_TIMEOUT_SECONDS : TIMEOUT_SECONDS, TimeUnit.SECONDS);
        Channel marked = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
        ListenableFuture<A> response = ClientCalls.futureUnaryCall(marked.newCall(method, options), request);
        try {
            return responseWaiter.await(leader, response, idempotent);
        } catch (ExecutionException e) {
            throw outcome(e, idempotent);
        } catch (LeaderResponseWaiter.LeaderLostException e) {
            throw Status.DEADLINE_EXCEEDED.withDescription(e.getMessage()).asRuntimeException();
        }
    }

    private static StatusRuntimeException outcome(Throwable failure, boolean idempotent)
            throws LeaderWaitQueue.RetryableException {
        Status status = Status.fromThrowable(failure);
        boolean rejected = status.getCode() == Status.Code.UNAVAILABLE
                && (NotLeader.is(status) || ConnectFailures.isUnsent(status));
        if (rejected || (idempotent && status.getCode() == Status.Code.UNAVAILABLE)) {
            throw new LeaderWaitQueue.RetryableException(
                    String.valueOf(status.getDescription()), status.asRuntimeException());
        }
        return ErrorCode.of(failure).asRuntimeException(status);
    }
}
