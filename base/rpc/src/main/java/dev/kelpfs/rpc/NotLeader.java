package dev.kelpfs.rpc;

import io.grpc.Status;

/**
 * The status with which a follower refuses calls that only the leader may answer: UNAVAILABLE with the text of
 * SeaweedFS, which tells clients to ask another master. Source: docs/protocol/master.md, Finding the leader.
 */
public final class NotLeader {
    private static final String MESSAGE = "raft.Server: Not current leader";

    private NotLeader() {}

    public static Status status() {
        return Status.UNAVAILABLE.withDescription(MESSAGE);
    }

    /** The same status with a reason for people. */
    public static Status status(String reason) {
        return Status.UNAVAILABLE.withDescription(MESSAGE + ": " + reason);
    }

    /** Whether a call failed because the master is not the leader. */
    public static boolean is(Status failure) {
        return SeaweedErrors.isNotLeader(String.valueOf(failure.getDescription()));
    }
}
