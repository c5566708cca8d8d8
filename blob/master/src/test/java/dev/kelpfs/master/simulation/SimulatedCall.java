package dev.kelpfs.master.simulation;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A simulated gRPC call between two processes. Messages are not serialized. */
final class SimulatedCall<Q, A> extends ClientCall<Q, A> {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);

    private final SimulatedProcess client;
    private final Machine target;
    private final InvariantChecker history;
    private final MethodDescriptor<Q, A> method;
    private final CallOptions options;
    private final Network.Flow outbound;
    private final Network.Flow inbound;
    private @Nullable Listener<A> listener;
    private VirtualTime.@Nullable Timer timeout;
    private @Nullable SerialExecutor callbacks;
    private final List<Consumer<ServerSide>> pendingSteps = new ArrayList<>();
    private boolean neverConnected;
    private boolean closed;
    private @Nullable ServerSide server;

    SimulatedCall(
            SimulatedProcess client,
            Machine target,
            Network network,
            InvariantChecker history,
            MethodDescriptor<Q, A> method,
            CallOptions options) {
        this.client = client;
        this.target = target;
        this.history = history;
        this.method = method;
        this.options = options;
        this.outbound = network.flow(client.machine, target);
        this.inbound = network.flow(target, client.machine);
    }

    /** Runs the callbacks for one end of the call in order, on a thread of its process. */
    private static final class SerialExecutor implements Executor {
        private final SimulatedProcess process;
        private final Deque<Runnable> steps = new ArrayDeque<>();
        private boolean running;

        SerialExecutor(SimulatedProcess process) {
            this.process = process;
        }

        @Override
        public void execute(Runnable step) {
            steps.add(step);
            if (running) return;
            running = true;
            process.start(this::work);
        }

        private void work() {
            try {
                Runnable next = steps.poll();
                while (next != null) {
                    next.run();
                    next = steps.poll();
                }
            } finally {
                running = false;
            }
        }
    }

    @Override
    public void start(Listener<A> responses, Metadata headers) {
        listener = responses;
        client.opened(this);
        boolean timed = options.getDeadline() != null;
        timeout = client.after(timed ? deadline() : CONNECT_TIMEOUT, () -> onTimeout(timed));
        outbound.send(() -> connect(headers, INITIAL_BACKOFF));
    }

    /**
     * Returns the deadline rounded up to whole seconds (all of ours are), so that the host's real time cannot affect
     * the simulation.
     */
    private Duration deadline() {
        long nanos = options.getDeadline().timeRemaining(TimeUnit.NANOSECONDS);
        return Duration.ofSeconds(Math.max(1, Math.ceilDiv(nanos, TimeUnit.SECONDS.toNanos(1))));
    }

    private void onTimeout(boolean isDeadline) {
        if (isDeadline) {
            finish(Status.DEADLINE_EXCEEDED);
            outbound.send(this::abandon);
        } else if (server == null) {
            neverConnected = true;
            finish(Status.UNAVAILABLE.withCause(new ConnectException("connection timed out: " + target)));
        }
    }

    /**
     * Connects to the target. A powered-off machine does not respond, so the attempt is retried with exponential
     * backoff.
     */
    private void connect(Metadata headers, Duration backoff) {
        if (neverConnected) return;
        if (target.poweredOff) client.after(backoff, () -> connect(headers, backoff.multipliedBy(2)));
        else arrive(headers);
    }

    private void arrive(Metadata headers) {
        SimulatedProcess process = target.process;
        if (process == null) {
            Status refused = Status.UNAVAILABLE
                    .withDescription("io exception")
                    .withCause(new ConnectException("Connection refused: " + target));
            inbound.send(() -> ended(refused));
            return;
        }
        ServerMethodDefinition<?, ?> definition = process.method(method.getFullMethodName());
        if (definition == null) {
            inbound.send(() -> ended(Status.UNIMPLEMENTED.withDescription(method.getFullMethodName())));
            return;
        }
        ServerSide side = new ServerSide(process);
        server = side;
        process.opened(this);
        side.start(definition, headers);
        pendingSteps.forEach(step -> step.accept(side));
        pendingSteps.clear();
    }

    @Override
    public void request(int count) {}

    @Override
    public void sendMessage(Q message) {
        outbound.send(() -> toServer(side -> side.message(message)));
    }

    @Override
    public void halfClose() {
        outbound.send(() -> toServer(ServerSide::halfClosed));
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        finish(Status.CANCELLED.withDescription(message).withCause(cause));
        outbound.send(this::abandon);
    }

    private void toServer(Consumer<ServerSide> step) {
        if (server != null) step.accept(server);
        else if (!closed) pendingSteps.add(step);
    }

    /** Removes the call from both machines after it has ended. */
    private void abandon() {
        client.closed(this);
        if (server != null) server.cancelled();
        else neverConnected = true;
    }

    /** Notifies the other end that the process on this machine was killed or its connection was reset. */
    void resetBy(Machine machine) {
        Status reset = Status.UNAVAILABLE.withDescription("Connection reset by peer");
        if (machine != target) outbound.reset(this::abandon);
        else inbound.reset(() -> ended(reset));
    }

    /** Breaks the connection at both ends. */
    void cut() {
        resetBy(target);
        resetBy(client.machine);
    }

    /** Called when the other end has closed the call. */
    private void ended(Status status) {
        client.closed(this);
        finish(status);
    }

    private void finish(Status status) {
        if (closed) return;
        closed = true;
        if (timeout != null) timeout.cancel();
        deliver(responses -> responses.onClose(status, new Metadata()));
    }

    private void deliver(Consumer<Listener<A>> step) {
        Listener<A> responses = listener;
        if (responses == null || client.isDead()) return;
        if (callbacks == null) callbacks = new SerialExecutor(client);
        Executor executor = options.getExecutor();
        // Always deliver on one of the process's threads, so that delivery blocks while the process is paused.
        if (executor == null) callbacks.execute(() -> step.accept(responses));
        else callbacks.execute(() -> executor.execute(() -> step.accept(responses)));
    }

    /** The server side of the call. */
    private final class ServerSide extends ServerCall<Q, A> {
        private final SimulatedProcess process;
        private final SerialExecutor steps;
        private ServerCall.@Nullable Listener<Q> handler;
        private boolean cancelled;
        private boolean responded;

        ServerSide(SimulatedProcess process) {
            this.process = process;
            this.steps = new SerialExecutor(process);
        }

        /** The cast is safe: a handler registered under a method's name has that method's types. */
        @SuppressWarnings("unchecked")
        void start(ServerMethodDefinition<?, ?> definition, Metadata headers) {
            ServerCallHandler<Q, A> begin = ((ServerMethodDefinition<Q, A>) definition).getServerCallHandler();
            steps.execute(() -> handler = begin.startCall(this, headers));
        }

        void message(Q message) {
            steps.execute(() -> {
                if (handler != null && !cancelled) handler.onMessage(message);
            });
        }

        void halfClosed() {
            steps.execute(() -> {
                if (handler != null && !cancelled) handler.onHalfClose();
            });
        }

        void cancelled() {
            if (cancelled || responded) return;
            cancelled = true;
            process.closed(SimulatedCall.this);
            steps.execute(() -> {
                if (handler != null) handler.onCancel();
            });
        }

        @Override
        public void request(int count) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(A message) {
            if (process.isDead()) return;
            history.sent(process.machine, message);
            inbound.send(() -> {
                if (!closed) deliver(responses -> responses.onMessage(message));
            });
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (process.isDead() || responded) return;
            responded = true;
            inbound.send(() -> {
                process.closed(SimulatedCall.this);
                ended(status);
            });
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }

        @Override
        public MethodDescriptor<Q, A> getMethodDescriptor() {
            return method;
        }
    }
}
