package dev.kelpfs.rpc;

import io.grpc.Status;

/**
 * The status with which a follower rejects leader-only calls: UNAVAILABLE with SeaweedFS's message, which makes clients
 * try another master. Source: docs/protocol/master.md, Finding the leader.
 */
public final class NotLeader {
    private static final String MESSAGE = "raft.Server: Not current leader";

    private NotLeader() {}

    public static Status status() {
        return Status.UNAVAILABLE.withDescription(MESSAGE);
    }

    /** Like {@link #status()}, but with a human-readable reason appended. */
    public static Status status(String reason) {
        return Status.UNAVAILABLE.withDescription(MESSAGE + ": " + reason);
    }

    /** Returns whether a call failed because the master is not the leader. */
    public static boolean is(Status failure) {
        return SeaweedErrors.isNotLeader(String.valueOf(failure.getDescription()));
    }
}
