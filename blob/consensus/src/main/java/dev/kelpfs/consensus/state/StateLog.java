package dev.kelpfs.consensus.state;

import dev.kelpfs.wire.kelp.MasterCommand;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads and changes the masters' state. All changes go through this log. Safe for all threads.
 *
 * <p>Guarantees of every implementation: commands are applied in one order, which is the same on all masters and after every
 * restart. A command is durable before it is applied. A result that a future completed with is never undone.
 */
public interface StateLog extends AutoCloseable {
    /** The largest size of a command. The largest change of the registry, with some ten thousand volumes, is far below it. */
    int MAX_COMMAND_BYTES = 4 << 20;

    /**
     * Commits and applies a command.
     *
     * @return completes with the result; exceptionally with {@link NotCommittedException} if the command was not committed or
     * this is unknown: the log is closed, has too much to do, or the command is too large. Dependent actions run on a thread of
     * the log and must not wait.
     */
    CompletableFuture<ApplyResult> propose(MasterCommand command);

    /** The refusal of a command that is larger than {@link #MAX_COMMAND_BYTES}; empty for all others. */
    static Optional<NotCommittedException> tooLarge(MasterCommand command) {
        int bytes = command.getSerializedSize();
        if (bytes <= MAX_COMMAND_BYTES) return Optional.empty();
        return Optional.of(new NotCommittedException("command exceeds the limit of " + MAX_COMMAND_BYTES + " bytes, got " + bytes));
    }

    /** Reads the applied state under its guard. {@code reader} must be quick and must not return mutable parts of the state. */
    <T> T read(Function<MasterState, T> reader);

    Leadership leadership();

    /** True while this master leads and no other master can lead. Responses from the state are up to date then. Never waits. */
    boolean holdsLease();

    /**
     * Calls {@code listener} with the current leadership, and again after every change, in order, by one thread at a time. The
     * last call reports that this log has failed or was closed.
     */
    void onLeadership(Consumer<Leadership> listener);

    /** The replication progress of all masters, this one included; empty for a log without replicas. */
    default List<MemberProgress> progress() {
        return List.of();
    }

    @Override
    void close() throws IOException;
}
