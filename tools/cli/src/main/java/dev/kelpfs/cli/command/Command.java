package dev.kelpfs.cli.command;

import dev.kelpfs.flags.FlagTable;
import java.util.List;

/** A {@code weed} subcommand. Implementations are stateless. */
public interface Command {
    String name();

    /** Returns example arguments, without {@code weed} and the command name, such as {@code -port=9333}. */
    String example();

    /** Returns a one-line summary for the command list. */
    String summary();

    /** Returns the text of the command's help page. */
    String description();

    FlagTable flags();

    /**
     * Returns the most commonly used flags, in the order in which help shows them, or an empty list to show all flags.
     */
    default List<String> commonFlags() {
        return List.of();
    }

    /** Returns whether this release supports the command. */
    default boolean isSupported() {
        return true;
    }

    /**
     * Returns whether the command takes positional arguments. If not, they are rejected rather than silently ignored.
     */
    default boolean takesArguments() {
        return false;
    }

    /**
     * Returns whether the command suppresses informational log messages, printing only its output and warnings, unless
     * {@code -v} is given.
     */
    default boolean isQuiet() {
        return false;
    }

    /**
     * Starts slow, flag-independent initialization on another thread. Called before the flags are read, so it must not
     * fail or have any visible effect.
     */
    default void warmUp(ProcessContext context) {}

    /**
     * Runs the command. Server commands block until a stop signal is received.
     *
     * @throws StartException if the command cannot start; the message is logged as fatal and the process exits with 255
     */
    ExitCode run(Invocation invocation) throws StartException;
}
