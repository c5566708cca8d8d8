package dev.kelpfs.master.simulation;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.concurrent.TimeUnit;

/** A simulated gRPC channel from a process to a machine. Stateless: it opens a new connection for each call. */
final class SimulatedChannel extends ManagedChannel {
    private final SimulatedProcess client;
    private final Machine target;
    private final Network network;
    private final InvariantChecker history;

    private SimulatedChannel(SimulatedProcess client, Machine target, Network network, InvariantChecker history) {
        this.client = client;
        this.target = target;
        this.network = network;
        this.history = history;
    }

    /** Creates the channels for a process. */
    static RpcChannels of(SimulatedProcess client, Network network, InvariantChecker history) {
        return new RpcChannels(
                (ServerAddress server) -> new SimulatedChannel(client, network.at(server.grpc()), network, history));
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return new SimulatedCall<>(client, target, network, history, method, options);
    }

    @Override
    public String authority() {
        return target.name;
    }

    @Override
    public ConnectivityState getState(boolean requestConnection) {
        return ConnectivityState.IDLE;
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
