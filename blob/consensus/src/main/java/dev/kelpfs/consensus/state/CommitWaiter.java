package dev.kelpfs.consensus.state;

import dev.kelpfs.wire.kelp.MasterCommand;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;

/** Commits a command and waits for the result, for callers that cannot continue without it. */
public final class CommitWaiter {
    private CommitWaiter() {}

    /**
     * Waits until the command is applied.
     *
     * @param failure what fails without this command, for the message
     * @throws IOException if it was not committed, or was refused; the message begins with {@code failure}
     */
    public static ApplyResult now(StateLog log, MasterCommand command, String failure) throws IOException {
        try {
            ApplyResult applied = log.propose(command).get();
            if (applied instanceof ApplyResult.Refused(var reason)) throw new IOException(failure + ": " + reason);
            return applied;
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof NotCommittedException refused) {
                throw new IOException(failure + ": " + refused.getMessage(), refused);
            }
            throw new IOException(failure, failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while committing a master state change");
        }
    }
}
