package dev.kelpfs.consensus.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * Fast failure detector for the leader. If the connection to the leader breaks and its port then refuses new
 * connections, the leader's process has exited. A host or network failure gives no such signal, so the election timeout
 * applies as usual. Thread-safe.
 */
final class LeaderProbe implements AutoCloseable {
    private static final int ATTEMPTS = 5;
    private static final Duration RETRY_DELAY = Duration.ofMillis(20);

    private final RpcChannels channels;
    private final MemberRoutes routes;
    private final Duration callTimeout;
    private final Consumer<WatchedLeader> onProcessExit;

    @GuardedBy("this")
    private @Nullable WatchedLeader watched;

    /** A leader and its term. */
    record WatchedLeader(RaftPeerId leader, long term) {
        @Override
        public boolean equals(Object other) {
            return other instanceof WatchedLeader that && term == that.term && leader.equals(that.leader);
        }

        @Override
        public int hashCode() {
            return 31 * leader.hashCode() + Long.hashCode(term);
        }
    }

    /**
     * Creates a probe.
     *
     * @param callTimeout how long the leader may take to respond
     * @param onProcessExit called once, on a separate thread, when the watched leader's process has exited
     */
    LeaderProbe(
            RpcChannels channels, MemberRoutes routes, Duration callTimeout, Consumer<WatchedLeader> onProcessExit) {
        this.channels = channels;
        this.routes = routes;
        this.callTimeout = callTimeout;
        this.onProcessExit = onProcessExit;
    }

    /** Starts watching the given leader, and stops watching the previous leader. */
    void follow(WatchedLeader next) {
        synchronized (this) {
            if (next.equals(watched)) return;
            watched = next;
        }
        observe(next, channel(next), false);
    }

    private ManagedChannel channel(WatchedLeader leader) {
        return channels.current(routes.address(leader.leader));
    }

    /** Stops watching. */
    @Override
    public synchronized void close() {
        watched = null;
    }

    private synchronized boolean isFollowed(WatchedLeader leader) {
        return leader.equals(watched);
    }

    private void observe(WatchedLeader leader, ManagedChannel channel, boolean wasReady) {
        if (!isFollowed(leader)) return;
        ConnectivityState state = channel.getState(true);
        // Probe only if the connection was established before; otherwise a refusal may come from a firewall rather than
        // from the leader's host.
        if (wasReady && state != ConnectivityState.READY) {
            Thread.ofVirtual().name("kelp-leader-probe").start(() -> confirm(leader));
        }
        if (state == ConnectivityState.SHUTDOWN) {
            // Another caller replaced the channel after a connection failure, so watch the new channel.
            ManagedChannel next = channel(leader);
            if (next != channel) observe(leader, next, false);
            return;
        }
        channel.notifyWhenStateChanged(state, () -> observe(leader, channel, state == ConnectivityState.READY));
    }

    private void confirm(WatchedLeader leader) {
        try {
            // Try several times, because an exiting process may drop its connections just before its listening port
            // closes.
            for (int attempt = 0; attempt < ATTEMPTS && isFollowed(leader); attempt++) {
                if (refusesConnections(routes.address(leader.leader))) {
                    onProcessExit.accept(leader);
                    return;
                }
                Thread.sleep(RETRY_DELAY);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns whether every address of the master refuses connections. Uses plain TCP, which is much faster than a gRPC
     * call.
     */
    private boolean refusesConnections(ServerAddress master) {
        try {
            for (InetAddress address : InetAddress.getAllByName(master.host())) {
                try (Socket socket = new Socket()) {
                    socket.connect(new InetSocketAddress(address, master.grpcPort()), (int) callTimeout.toMillis());
                    return false;
                } catch (ConnectException e) {
                    // Try the next address.
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
