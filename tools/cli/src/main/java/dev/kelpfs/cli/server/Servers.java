package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.flags.FlagValues;
import java.util.List;
import java.util.Set;

/**
 * The action of a command that runs servers until a stop is requested. The command defines the servers, and
 * {@link ServerProcess} runs them.
 *
 * @param files the configuration files to load in addition to {@code security.toml}
 */
record Servers(List<String> files, Roles roles, Components components) implements Command.Action {
    @FunctionalInterface
    interface Roles {
        /**
         * Returns the roles whose configuration sections are used, such as {@code master} and {@code volume}.
         *
         * @throws StartException if the flags leave nothing to start
         */
        Set<String> of(FlagValues flags) throws StartException;
    }

    @FunctionalInterface
    interface Components {
        /**
         * Returns the servers in start order; they stop in reverse order.
         *
         * @throws IllegalArgumentException if a flag is invalid; the message names it
         * @throws StartException if a configuration key, file or directory is unusable
         */
        List<Component> of(ServerSetup setup) throws StartException;
    }

    @Override
    public void warmUp(ProcessContext context) {
        ServerProcess.warmUp(context);
    }

    @Override
    public ExitCode run(Invocation invocation) throws StartException {
        return ServerProcess.run(this, invocation);
    }
}
