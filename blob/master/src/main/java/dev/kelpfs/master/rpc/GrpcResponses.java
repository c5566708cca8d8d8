package dev.kelpfs.master.rpc;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.master.assign.AssignOutcome;
import dev.kelpfs.master.growth.Growth;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.Location;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts results to messages, and failures to the status codes that SeaweedFS clients expect: they retry on
 * UNAVAILABLE and RESOURCE_EXHAUSTED, but not on UNKNOWN. Source: docs/protocol/master.md, Assigning over gRPC.
 */
public final class GrpcResponses {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcResponses.class);

    private final LeadershipStatus leadership;
    private final VolumeLocator locator;
    private final TokenKey writeTokens;

    public GrpcResponses(LeadershipStatus leadership, VolumeLocator locator, TokenKey writeTokens) {
        this.leadership = leadership;
        this.locator = locator;
        this.writeTokens = writeTokens;
    }

    LeadershipStatus leadership() {
        return leadership;
    }

    /**
     * Checks that this master is the leader.
     *
     * @throws StatusRuntimeException if it is not
     */
    void checkLeader() {
        if (!leadership.isLeader()) throw NotLeader.status().asRuntimeException();
    }

    /**
     * Converts an assignment outcome to a gRPC response.
     *
     * @throws StatusRuntimeException if nothing was assigned
     */
    AssignResponse assigned(AssignOutcome outcome) {
        return switch (outcome) {
            case AssignOutcome.Assigned(var first, var count, var locations) -> {
                String fid = first.toString();
                AssignResponse.Builder response = AssignResponse.newBuilder()
                        .setFid(fid)
                        .setCount(count)
                        .setAuth(writeTokens.sign(fid, count))
                        .setLocation(location(locations.getFirst()));
                for (NodeLocation location : locations.subList(1, locations.size()))
                    response.addReplicas(location(location));
                yield response.build();
            }
            case AssignOutcome.RetryLater(var reason, var _) -> throw status(Status.RESOURCE_EXHAUSTED, reason);
            case AssignOutcome.NotLeading() -> throw NotLeader.status().asRuntimeException();
            case AssignOutcome.UnknownDataCenter(var reason) -> throw status(Status.UNKNOWN, reason);
            case AssignOutcome.Rejected(var reason, boolean noServers) ->
                throw (noServers ? ErrorCode.CLUSTER_UNAVAILABLE : ErrorCode.NO_SPACE)
                        .asRuntimeException(Status.UNKNOWN.withDescription(reason));
        };
    }

    /**
     * Checks the result of volume growth.
     *
     * @throws StatusRuntimeException if fewer volumes were created than requested
     */
    void checkGrown(Growth.Result result) {
        switch (result) {
            case Growth.Result.Grown(int volumes, var _, var shortfall) -> {
                if (!shortfall.isEmpty())
                    throw status(Status.UNKNOWN, "only " + volumes + " volumes were created: " + shortfall);
            }
            case Growth.Result.Running() ->
                throw status(Status.RESOURCE_EXHAUSTED, "volume creation is still in progress");
            case Growth.Result.Failed(var reason) -> throw status(Status.UNKNOWN, reason);
            case Growth.Result.Impossible(var reason) -> throw status(Status.UNKNOWN, reason);
            case Growth.Result.NoSlots(var reason) -> throw status(Status.UNKNOWN, reason);
        }
    }

    /**
     * Looks up the requested volumes.
     *
     * @throws StatusRuntimeException if a volume is unknown here but may be known to another master
     */
    LookupVolumeResponse locations(LookupVolumeRequest request) {
        return new LookupResponses(locator::find, writeTokens).of(request);
    }

    static Location location(NodeLocation location) {
        return Location.newBuilder()
                .setUrl(location.url())
                .setPublicUrl(location.publicUrl())
                .setGrpcPort(location.grpcPort())
                .setDataCenter(location.dataCenter())
                .build();
    }

    /** Converts a handler failure to a gRPC status. */
    static StatusRuntimeException failure(RuntimeException failed) {
        return switch (failed) {
            case StatusRuntimeException known -> known;
            case IllegalArgumentException badRequest -> status(Status.UNKNOWN, String.valueOf(badRequest.getMessage()));
            default -> {
                LOG.error("gRPC handler failed", failed);
                yield status(Status.INTERNAL, "internal error; see the master log");
            }
        };
    }

    private static StatusRuntimeException status(Status status, String text) {
        return status.withDescription(text).asRuntimeException();
    }

    /** Computes the response of a unary call. */
    @FunctionalInterface
    interface Work<A> {
        A respond() throws InterruptedException;
    }

    /** Completes a call with the work's result or failure. */
    static <A> void respond(StreamObserver<A> observer, Work<A> work) {
        try {
            send(observer, work.respond());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            observer.onError(status(Status.UNAVAILABLE, "master is shutting down"));
        } catch (RuntimeException e) {
            observer.onError(failure(e));
        }
    }

    /** Completes a call with one message. */
    static <A> void send(StreamObserver<A> observer, A message) {
        observer.onNext(message);
        observer.onCompleted();
    }
}
