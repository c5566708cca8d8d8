package dev.kelpfs.master.topology;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A heartbeat stream. Its first full heartbeat binds it to a server. It is closed when a newer stream binds to the same
 * server.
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
     * True once the stream has been open too long to be a leftover from a lost connection. Such leftovers arrive late
     * in a single burst, followed by the end of the stream. Guarded by the topology lock.
     */
    boolean isEstablished;
    /** True once the server has reported all its EC shards, which follow the volumes. Guarded by the topology lock. */
    boolean hasReportedShards;
    /** True once the server has deregistered, or the stream was replaced or closed. Guarded by the topology lock. */
    boolean ended;

    /**
     * Creates a session for a server that is not known to be Kelp.
     *
     * @param closer see the other constructor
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
