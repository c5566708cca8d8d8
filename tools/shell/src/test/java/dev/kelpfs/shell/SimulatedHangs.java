package dev.kelpfs.shell;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Simulates, for one shell, servers that accept connections but never respond. A call to such a server fails with its
 * deadline exceeded, and the simulated clock jumps to that deadline. A test can therefore measure how long a command
 * takes without waiting. A call without a deadline takes a year.
 */
final class SimulatedHangs implements Ticker {
    private static final Duration NO_DEADLINE_DELAY = Duration.ofDays(365);
    private static final String LOCK_THREAD = "kelp-shell-lock";

    static final Duration SIGNAL = Duration.ofSeconds(7777);

    private volatile Optional<ServerAddress> silencedOnSignal = Optional.empty();
    private final RpcChannels others;
    private final Set<String> unresponsive = ConcurrentHashMap.newKeySet();
    private final AtomicLong nanos = new AtomicLong();

    /**
     * Creates the simulation.
     *
     * @param others channels to the responsive servers
     */
    SimulatedHangs(RpcChannels others) {
        this.others = others;
    }

    /** Makes a server unresponsive. */
    SimulatedHangs silence(ServerAddress server) {
        unresponsive.add(server.grpc());
        return this;
    }

    RpcChannels channels() {
        return new RpcChannels(Connection::new);
    }

    /** Returns the simulated elapsed time. Concurrent calls add up, so this may overstate it. */
    @Override
    public long nanos() {
        return nanos.get();
    }

    /** Advances the simulated clock. */
    @Override
    public void sleep(Duration time) throws InterruptedException {
        // Park the renewal and progress threads, which would spin without real sleeps. Commands renew the lock
        // themselves when it is
        // overdue.
        if (Thread.currentThread().getName().equals(LOCK_THREAD)
                || Thread.currentThread().isVirtual()) new CountDownLatch(1).await();
        if (time.equals(SIGNAL)) silencedOnSignal.ifPresent(this::silence);
        else nanos.addAndGet(time.toNanos());
    }

    /** Makes a server unresponsive once the shell sleeps for {@link #SIGNAL}. */
    SimulatedHangs silenceOnSignal(ServerAddress server) {
        silencedOnSignal = Optional.of(server);
        return this;
    }

    private final class Connection extends ManagedChannel {
        private final ServerAddress server;

        Connection(ServerAddress server) {
            this.server = server;
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return unresponsive.contains(server.grpc())
                    ? new NoResponse<>(options.getDeadline())
                    : others.to(server).newCall(method, options);
        }

        @Override
        public String authority() {
            return server.grpc();
        }

        @Override
        public ConnectivityState getState(boolean connects) {
            return ConnectivityState.READY;
        }

        /** Does nothing; the underlying channels are closed by their owner. */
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
            return true;
        }

        @Override
        public boolean isTerminated() {
            return true;
        }

        @Override
        public boolean awaitTermination(long time, TimeUnit unit) {
            return true;
        }
    }

    private final class NoResponse<Q, A> extends ClientCall<Q, A> {
        private final Deadline deadline;

        NoResponse(Deadline deadline) {
            this.deadline = deadline;
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            nanos.addAndGet(
                    deadline == null
                            ? NO_DEADLINE_DELAY.toNanos()
                            : Math.max(0, deadline.timeRemaining(TimeUnit.NANOSECONDS)));
            listener.onClose(Status.DEADLINE_EXCEEDED.withDescription("no response"), new Metadata());
        }

        @Override
        public void request(int messages) {}

        @Override
        public void cancel(String message, Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Q message) {}
    }
}
