package dev.kelpfs.consensus.state;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Commits a command synchronously, for callers that cannot proceed without the result. */
public final class CommitWaiter {
    private CommitWaiter() {}

    /** Waits for a proposed change, whatever its result. */
    public static void await(Future<?> change) throws IOException, InterruptedException {
        try {
            change.get();
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException("failed to commit the change: " + cause.getMessage(), e);
        }
    }

    /**
     * Proposes a command and blocks until it is applied.
     *
     * @param failure the prefix for error messages, describing the failed operation
     * @throws IOException if the command was not committed or was rejected; the message starts with {@code failure}
     */
    public static ApplyResult commit(StateLog log, MasterCommand command, String failure) throws IOException {
        try {
            ApplyResult applied = log.propose(command).get();
            if (applied instanceof ApplyResult.Rejected(var reason)) throw new IOException(failure + ": " + reason);
            return applied;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NotCommittedException notCommitted) {
                throw new IOException(failure + ": " + notCommitted.getMessage(), notCommitted);
            }
            throw new IOException(failure, e);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while committing a master state change");
        }
    }
}
