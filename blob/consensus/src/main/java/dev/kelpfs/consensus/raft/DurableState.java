package dev.kelpfs.consensus.raft;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A state machine that keeps its state on disk, together with the index of the last command applied to it. Calls are
 * serialized. An exception stops the replica, because its state could otherwise diverge.
 */
public interface DurableState {
    /** Returns the index of the last applied command, or a negative number if there is none. */
    long appliedIndex();

    /**
     * Applies a committed command and records its index, atomically. The result must be the same on every replica.
     *
     * @param leaderNanos the leader's wall clock when it appended the command, in nanoseconds since the epoch
     * @param command empty if only the index must be recorded, in which case nothing else may change
     */
    void apply(long index, long leaderNanos, ByteString command) throws IOException;

    /** Writes a durable copy of the state as plain files into a new directory. */
    void checkpoint(Path directory) throws IOException;

    /** Replaces the state with the copy in a directory, which stays unchanged. */
    void restore(Path directory) throws IOException;
}
