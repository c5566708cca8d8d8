package dev.kelpfs.shell.command;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.flags.FlagTable;
import java.io.IOException;

/** A shell command. Implementations are stateless. */
public interface ShellCommand {
    /** Returns the command name, such as {@code volume.list}. */
    String name();

    /** Returns a one-line summary for the command list. */
    String summary();

    /** Returns the help text: what the command does, and an example. */
    String description();

    default FlagTable flags() {
        return FlagTable.NONE;
    }

    /** Returns whether the command changes the cluster and therefore requires the admin lock. */
    default boolean needsLock() {
        return false;
    }

    /**
     * Runs the command. Returns only once the reported changes have taken effect.
     *
     * @throws CommandException if the command fails, fully or partially
     * @throws ServerCallException if a server rejects a request or is unreachable
     * @throws IOException if a filer rejects a request or is unreachable, or a local file cannot be accessed
     * @throws InterruptedException if the shell is shutting down
     */
    void run(CommandRun run) throws CommandException, IOException, InterruptedException;
}
