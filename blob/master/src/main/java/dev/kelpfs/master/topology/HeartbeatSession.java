package dev.kelpfs.master.topology;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of one heartbeat stream. The first full heartbeat binds the session to a server, and a newer stream from
 * the same server closes the session.
 */
public final class HeartbeatSession {
    private final Consumer<String> closer;
    final boolean isKelp;

    /** The server this stream is bound to. Guarded by the topology lock. */
    @Nullable
    Node node;
    /** Arrival time of the first heartbeat. Guarded by the topology lock. */
    long startedNanos;
    /**
     * True once the stream has been open long enough to rule out delayed traffic from a dead connection, which arrives
     * in a single burst just before the stream ends. Guarded by the topology lock.
     */
    boolean isEstablished;
    /**
     * True once the server has sent its full EC shard list, which arrives after the volume list. Guarded by the
     * topology lock.
     */
    boolean hasReportedShards;
    /** True once the server has deregistered, or the stream was replaced or closed. Guarded by the topology lock. */
    boolean ended;

    /**
     * Creates a session for a server that is not known to be a Kelp server.
     *
     * @param closer ends the stream with a reason; called with no lock held, possibly more than once
     */
    public HeartbeatSession(Consumer<String> closer) {
        this(closer, false);
    }

    /**
     * Creates a session.
     *
     * @param closer ends the stream with a reason; called with no lock held, possibly more than once
     * @param isKelp whether the server is a Kelp process
     */
    public HeartbeatSession(Consumer<String> closer, boolean isKelp) {
        this.closer = closer;
        this.isKelp = isKelp;
    }

    /** Returns whether the server's known shard list is complete. The caller must hold the topology lock. */
    boolean hasCompleteShards() {
        return isEstablished && hasReportedShards;
    }

    void close(String reason) {
        closer.accept(reason);
    }
}
