package dev.kelpfs.master;

import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.Routes;
import dev.kelpfs.master.follower.GrpcForwarder;
import dev.kelpfs.rpc.KelpPeerHeader;
import dev.kelpfs.rpc.NotLeader;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Routes each request to the leader's handlers while this master is the leader, and to the follower's handlers
 * otherwise. Requests that would be unsafe on a deposed leader also require the leader lease.
 */
final class LeaderRouter {
    /**
     * Calls that require the lease, because they allocate ids or locks, or depend on state that a newer leader may have
     * changed.
     */
    private static final Set<String> NEED_LEASE =
            Set.of("Assign", "StreamAssign", "VolumeGrow", "CollectionDelete", "LeaseAdminToken");

    private static final Set<String> PATHS_WITH_LEASE = Set.of("/dir/assign", "/vol/grow", "/col/delete", "/submit");
    /** Calls that every master serves locally, even if another master forwarded them. */
    private static final Set<String> SERVED_LOCALLY =
            Set.of("Ping", "GetMasterConfiguration", "SendHeartbeat", "KeepConnected");

    /**
     * Long-lived streams. If this master is about to become the leader, opening one waits for the term to start, which
     * saves the client from retrying.
     */
    private static final Set<String> LONG_LIVED_STREAMS = Set.of("SendHeartbeat", "KeepConnected");

    private static final String LIST_MEMBERS = "RaftListClusterServers";
    private static final Set<String> CHANGE_MEMBERS =
            Set.of("RaftAddServer", "RaftRemoveServer", "RaftLeadershipTransfer");

    private final StateLog log;
    private final LeaderLifecycle lifecycle;
    private final ServerServiceDefinition followerGrpc;
    private final ServerServiceDefinition membership;
    private final Routes followerHttp;
    private final Executor threads;

    /**
     * Creates the router.
     *
     * @param membership serves {@link #LIST_MEMBERS} on every master, and {@link #CHANGE_MEMBERS} on the leader
     * @param threads must tolerate many blocked tasks; owned by the caller
     */
    LeaderRouter(
            StateLog log,
            LeaderLifecycle lifecycle,
            ServerServiceDefinition followerGrpc,
            Routes followerHttp,
            ServerServiceDefinition membership,
            Executor threads) {
        this.threads = threads;
        this.membership = membership;
        this.log = log;
        this.lifecycle = lifecycle;
        this.followerGrpc = followerGrpc;
        this.followerHttp = followerHttp;
    }

    Routes http() {
        return Routes.builder().fallback(this::handle).build();
    }

    /**
     * Serves the request if this master is the leader and, where the path requires it, holds its lease.
     *
     * @return false if this master cannot respond as the leader, in which case nothing was done
     */
    boolean respondsAsLeader(Exchange exchange) throws Exception {
        LeaderTerm term = lifecycle.current();
        if (term == null) return false;
        boolean canServe = log.holdsLease()
                || !PATHS_WITH_LEASE.contains(exchange.request().path());
        if (!canServe) return false;
        term.http.handle(exchange);
        return true;
    }

    private void handle(Exchange exchange) throws Exception {
        // Without its lease, this master acts as a follower: the request waits until the other masters respond or one
        // of them becomes the leader.
        if (!respondsAsLeader(exchange)) followerHttp.handle(exchange);
    }

    ServerServiceDefinition grpc() {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(followerGrpc.getServiceDescriptor());
        for (ServerMethodDefinition<?, ?> method : followerGrpc.getMethods()) addRoutedMethod(service, method);
        return service.build();
    }

    private <Q, A> void addRoutedMethod(
            ServerServiceDefinition.Builder service, ServerMethodDefinition<Q, A> follower) {
        MethodDescriptor<Q, A> descriptor = follower.getMethodDescriptor();
        String name = descriptor.getFullMethodName();
        boolean needsLease = NEED_LEASE.contains(String.valueOf(descriptor.getBareMethodName()));
        boolean servedLocally = SERVED_LOCALLY.contains(String.valueOf(descriptor.getBareMethodName()));
        if (LIST_MEMBERS.equals(descriptor.getBareMethodName())) {
            service.addMethod(descriptor, LeaderRouter.<Q, A>handler(membership, name));
            return;
        }
        boolean waitsForTerm = LONG_LIVED_STREAMS.contains(String.valueOf(descriptor.getBareMethodName()));
        boolean changesMembers = CHANGE_MEMBERS.contains(String.valueOf(descriptor.getBareMethodName()));
        service.addMethod(descriptor, new ServerCallHandler<>() {
            @Override
            public ServerCall.Listener<Q> startCall(ServerCall<Q, A> call, Metadata headers) {
                LeaderTerm term = waitsForTerm ? awaitTerm() : lifecycle.current();
                if (term != null && changesMembers)
                    return LeaderRouter.<Q, A>handler(membership, name).startCall(call, headers);
                if (term != null && (!needsLease || log.holdsLease())) {
                    return KelpPeerHeader.begin(call, headers, LeaderRouter.<Q, A>handler(term.grpc, name));
                }
                if (!servedLocally && headers.containsKey(GrpcForwarder.FORWARDED)) {
                    reject(call);
                    return new ServerCall.Listener<>() {};
                }
                return follower.getServerCallHandler().startCall(call, headers);
            }
        });
    }

    private @Nullable LeaderTerm awaitTerm() {
        try {
            return lifecycle.awaitCurrentTerm();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /**
     * Rejects a forwarded call. The forwarding master retries immediately, so if this master is about to become the
     * leader, the rejection is delayed until the term has started.
     */
    private void reject(ServerCall<?, ?> call) {
        Status notLeader = NotLeader.status();
        if (!lifecycle.isTermStarting()) {
            call.close(notLeader, new Metadata());
            return;
        }
        threads.execute(() -> {
            awaitTerm();
            call.close(notLeader, new Metadata());
        });
    }

    /**
     * Looks up a method's handler. The cast is safe because all definitions belong to the same service and share its
     * method types.
     */
    @SuppressWarnings("unchecked")
    private static <Q, A> ServerCallHandler<Q, A> handler(ServerServiceDefinition service, String name) {
        return (ServerCallHandler<Q, A>) service.getMethod(name).getServerCallHandler();
    }
}
