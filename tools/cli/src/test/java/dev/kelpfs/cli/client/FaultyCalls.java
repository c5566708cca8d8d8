package dev.kelpfs.cli.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.EncodingsGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults into volume server calls: starting at a chosen call, they fail as if the client or the server had
 * crashed. Calls are numbered from 1. Thread-safe.
 */
final class FaultyCalls implements AutoCloseable {
    /** Which side crashes, and when. */
    enum CrashPoint {
        /** The client crashes before sending the call. */
        CLIENT_BEFORE,
        /** The client crashes after sending the call. */
        CLIENT_DURING,
        /** The server crashes before receiving the call. */
        SERVER_BEFORE,
        /** The server crashes after processing the call but before responding. */
        SERVER_AFTER
    }

    private final InProcessCluster cluster;
    private final int at;
    private final CrashPoint crashPoint;
    private final AtomicInteger calls = new AtomicInteger();
    private final Set<ServerAddress> deadServers = ConcurrentHashMap.newKeySet();
    private final RpcChannels channels = new RpcChannels(Channel::new);
    private volatile boolean clientIsDead;
    private volatile boolean hasEncodings = true;
    private final Map<String, Callable<?>> actions = new ConcurrentHashMap<>();

    /**
     * Creates a fault injector.
     *
     * @param at number of the call at which to crash; 0 for none
     */
    FaultyCalls(InProcessCluster cluster, int at, CrashPoint crashPoint) {
        this.cluster = cluster;
        this.at = at;
        this.crashPoint = crashPoint;
    }

    RpcChannels channels() {
        return channels;
    }

    /** Makes the servers look like those of SeaweedFS, which lack Kelp's erasure coding service. */
    FaultyCalls withoutEncodings() {
        hasEncodings = false;
        return this;
    }

    /** Runs an action before the first call of a method. */
    FaultyCalls before(String method, Callable<?> action) {
        actions.put(method, action);
        return this;
    }

    private void runAction(String method) {
        Callable<?> action = actions.remove(method);
        try {
            if (action != null) action.call();
        } catch (Exception e) {
            throw new AssertionError("the action before " + method + " failed", e);
        }
    }

    /** Returns the number of calls so far. */
    int count() {
        return calls.get();
    }

    /** Returns whether the chosen call has been reached. */
    boolean hasTriggered() {
        return at > 0 && calls.get() >= at;
    }

    private void kill(ServerAddress server) {
        deadServers.add(server);
        cluster.servers().stream()
                .filter(node -> node.address().equals(server.http()))
                .forEach(InProcessCluster.Node::stop);
    }

    @Override
    public void close() {
        channels.close();
    }

    private final class Channel extends ManagedChannel {
        private final ServerAddress server;

        Channel(ServerAddress server) {
            this.server = server;
        }

        private ManagedChannel real() {
            return cluster.channels().to(server);
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            if (!hasEncodings && EncodingsGrpc.SERVICE_NAME.equals(method.getServiceName()))
                return real().newCall(
                                method.toBuilder()
                                        .setFullMethodName("none.None/None")
                                        .build(),
                                options);
            runAction(method.getBareMethodName());
            int number = calls.incrementAndGet();
            if (clientIsDead || deadServers.contains(server)) return new FailedCall<>();
            if (number != at) return real().newCall(method, options);
            return switch (crashPoint) {
                case CLIENT_BEFORE -> {
                    clientIsDead = true;
                    yield new FailedCall<>();
                }
                case CLIENT_DURING -> {
                    clientIsDead = true;
                    yield new CancelledCall<>(real().newCall(method, options));
                }
                case SERVER_BEFORE -> {
                    kill(server);
                    yield new FailedCall<>();
                }
                case SERVER_AFTER -> new LostResponseCall<>(real().newCall(method, options), () -> kill(server));
            };
        }

        @Override
        public String authority() {
            return server.grpc();
        }

        @Override
        public ConnectivityState getState(boolean requestConnection) {
            return real().getState(requestConnection);
        }

        @Override
        public void resetConnectBackoff() {
            real().resetConnectBackoff();
        }

        @Override
        public ManagedChannel shutdown() {
            return this;
        }

        @Override
        public ManagedChannel shutdownNow() {
            return this;
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }

    /** A call that is never sent. */
    private static final class FailedCall<Q, A> extends ClientCall<Q, A> {
        @Override
        public void start(Listener<A> listener, Metadata headers) {
            listener.onClose(Status.UNAVAILABLE.withDescription("client or server crashed"), new Metadata());
        }

        @Override
        public void request(int messages) {
            // There are no messages.
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            // Already closed.
        }

        @Override
        public void halfClose() {
            // Discarded.
        }

        @Override
        public void sendMessage(Q message) {
            // Discarded.
        }
    }

    /** A call that is cancelled as soon as the request is sent. */
    private static final class CancelledCall<Q, A> extends SimpleForwardingClientCall<Q, A> {
        CancelledCall(ClientCall<Q, A> call) {
            super(call);
        }

        @Override
        public void halfClose() {
            super.halfClose();
            cancel("the client crashed", null);
        }
    }

    /** A call that is processed but whose response is lost. */
    private static final class LostResponseCall<Q, A> extends SimpleForwardingClientCall<Q, A> {
        private final Runnable afterCall;

        LostResponseCall(ClientCall<Q, A> call, Runnable afterCall) {
            super(call);
            this.afterCall = afterCall;
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            super.start(
                    new SimpleForwardingClientCallListener<>(listener) {
                        @Override
                        public void onMessage(A message) {
                            // Drop the message, but request the next one so that the call runs to completion.
                            request(1);
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            afterCall.run();
                            super.onClose(Status.UNAVAILABLE.withDescription("the server crashed"), new Metadata());
                        }
                    },
                    headers);
        }
    }
}
