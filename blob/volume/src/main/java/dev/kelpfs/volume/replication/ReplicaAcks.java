package dev.kelpfs.volume.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.volume.replication.Replicator.ReplicationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Collects the responses from all peers to one write or delete. Thread-safe. */
final class ReplicaAcks {
    private final Consumer<ReplicationResult> callback;

    @GuardedBy("this")
    private final List<String> failures = new ArrayList<>(0);

    @GuardedBy("this")
    private int pending;

    @GuardedBy("this")
    private long deletedBytes;

    /**
     * The result from one peer.
     *
     * @param failure empty if the peer applied the change
     */
    record Result(String failure, long deletedBytes) {
        /** A successful write. */
        static final Result DONE = new Result("", 0);
    }

    /**
     * Creates a collector.
     *
     * @param expected the number of peers; at least 1
     */
    ReplicaAcks(int expected, Consumer<ReplicationResult> callback) {
        if (expected < 1) throw new IllegalArgumentException("at least one peer is required");
        this.pending = expected;
        this.callback = callback;
    }

    void add(Result result) {
        ReplicationResult outcome;
        synchronized (this) {
            if (!result.failure.isEmpty()) failures.add(result.failure);
            deletedBytes = Math.max(deletedBytes, result.deletedBytes);
            if (--pending > 0) return;
            outcome = failures.isEmpty()
                    ? new ReplicationResult.Replicated(deletedBytes)
                    : new ReplicationResult.Failed(String.join("; ", failures));
        }
        callback.accept(outcome);
    }
}
