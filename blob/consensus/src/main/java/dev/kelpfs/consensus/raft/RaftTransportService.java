package dev.kelpfs.consensus.raft;

import dev.kelpfs.wire.kelp.RaftMessage;
import dev.kelpfs.wire.kelp.RaftTransportGrpc;
import dev.kelpfs.wire.kelp.RaftTransportGrpc.RaftTransportImplBase;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC service that receives Raft messages from other members. Messages are rejected until this member has a Raft
 * server. They are handled on dedicated platform threads, because load from thousands of volume servers could starve
 * virtual threads and delay heartbeats long enough to trigger an election. Thread-safe.
 */
public final class RaftTransportService extends RaftTransportImplBase {
    /** Methods that may run on the event loop. */
    public static final Set<String> NON_BLOCKING =
            Set.of(RaftTransportGrpc.getExchangeMethod().getFullMethodName());

    /**
     * Maximum number of handler threads. A small pool is enough: each master sends only one or two messages at a time,
     * plus retries after a timeout.
     */
    private static final int MAX_THREADS = 32;

    private static final int IDLE_SECONDS = 60;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0,
            MAX_THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("kelp-raft-receive-", 0).factory());
    private volatile @Nullable RaftServerProtocol raftServer;

    void open(RaftServerProtocol server) {
        raftServer = server;
    }

    void close() {
        raftServer = null;
    }

    @Override
    public void exchange(RaftMessage request, StreamObserver<RaftMessage> responseObserver) {
        RaftServerProtocol server = raftServer;
        if (server == null) {
            responseObserver.onError(Status.UNAVAILABLE
                    .withDescription("this server has not joined a Raft group yet")
                    .asRuntimeException());
            return;
        }
        // With a cancel handler, gRPC drops the response to a cancelled call instead of throwing.
        if (responseObserver instanceof ServerCallStreamObserver<RaftMessage> call) call.setOnCancelHandler(() -> {});
        try {
            threads.execute(() -> serve(server, request, responseObserver));
        } catch (RejectedExecutionException e) {
            responseObserver.onError(Status.UNAVAILABLE
                    .withDescription("this server is already handling " + MAX_THREADS + " Raft messages")
                    .asRuntimeException());
        }
    }

    private static void serve(
            RaftServerProtocol server, RaftMessage request, StreamObserver<RaftMessage> responseObserver) {
        RaftMessage reply;
        try {
            reply = RaftMessages.serve(server, request);
        } catch (IOException | RuntimeException e) {
            // The sender belongs to another cluster, or this server is still starting. The sender logs the rejection
            // and retries.
            responseObserver.onError(Status.FAILED_PRECONDITION
                    .withDescription(String.valueOf(e.getMessage()))
                    .asRuntimeException());
            return;
        }
        responseObserver.onNext(reply);
        responseObserver.onCompleted();
    }
}
