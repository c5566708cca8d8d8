package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.flags.FlagValues;
import java.util.List;
import java.util.Set;

/**
 * A command that runs servers until a stop is requested. The command defines the servers, and {@link ServerProcess}
 * runs them.
 */
interface ServingCommand extends Command {
    /** Returns the configuration files to load in addition to {@code security.toml}. */
    List<String> files();

    /**
     * Returns the roles whose configuration sections are used, such as {@code master} and {@code volume}.
     *
     * @throws StartException if the flags leave nothing to start
     */
    Set<String> roles(FlagValues flags) throws StartException;

    /**
     * Returns the servers in start order; they stop in reverse order.
     *
     * @throws StartException if a setting is invalid; the message names its flag or key
     */
    List<Component> components(Invocation invocation, Configuration configuration) throws StartException;

    /** Returns the value of {@code -whiteList}. */
    default String whiteList(FlagValues flags) {
        return flags.text("whiteList");
    }

    @Override
    default void warmUp(ProcessContext context) {
        ServerProcess.warmUp(context);
    }

    @Override
    default ExitCode run(Invocation invocation) throws StartException {
        return ServerProcess.run(this, invocation);
    }
}
