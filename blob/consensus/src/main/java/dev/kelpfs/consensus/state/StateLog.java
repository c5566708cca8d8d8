package dev.kelpfs.consensus.state;

import dev.kelpfs.wire.kelp.MasterCommand;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads and modifies the masters' state. All changes go through this log. Thread-safe.
 *
 * <p>Every implementation guarantees that commands are applied in a single order, identical on all masters and across
 * restarts; that a command is durable before it is applied; and that a result delivered to a future is never rolled
 * back.
 */
public interface StateLog extends AutoCloseable {
    /** Maximum command size. Even the largest registry change, about ten thousand volumes, is far smaller. */
    int MAX_COMMAND_BYTES = 4 << 20;

    /**
     * Commits and applies a command.
     *
     * @return a future for the result. It fails with {@link NotCommittedException} if the command was not committed or
     *     the outcome is unknown: the log is closed or overloaded, or the command is too large. Dependent actions run
     *     on a log thread and must not block.
     */
    CompletableFuture<ApplyResult> propose(MasterCommand command);

    /** Returns the rejection for a command larger than {@link #MAX_COMMAND_BYTES}, or empty if it fits. */
    static Optional<NotCommittedException> tooLarge(MasterCommand command) {
        int bytes = command.getSerializedSize();
        if (bytes <= MAX_COMMAND_BYTES) return Optional.empty();
        return Optional.of(new NotCommittedException(
                "command exceeds the limit of " + MAX_COMMAND_BYTES + " bytes, got " + bytes));
    }

    /**
     * Reads the applied state under its lock. {@code reader} must be fast and must not leak mutable parts of the state.
     */
    <T> T read(Function<MasterState, T> reader);

    Leadership leadership();

    /**
     * Returns whether this master is the leader and no other master can be, so that reads from the state are up to
     * date. Never blocks.
     */
    boolean holdsLease();

    /**
     * Calls {@code listener} with the current leadership and after every change. Calls are ordered and serialized; the
     * last one reports that this log has failed or was closed.
     */
    void onLeadership(Consumer<Leadership> listener);

    /**
     * Returns the replication progress of all masters, including this one, or an empty list for an unreplicated log.
     */
    default List<MemberProgress> progress() {
        return List.of();
    }

    @Override
    void close() throws IOException;
}
