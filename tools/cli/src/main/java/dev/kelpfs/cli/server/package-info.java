/**
 * Server subcommands: {@code master}, {@code volume}, and {@code server}, which runs both in one process. Start at
 * {@link dev.kelpfs.cli.server.ServerCommand}.
 *
 * <p>A server command has three parts: a flag table ({@code ...Flags}), a function that maps flags and configuration to
 * server settings ({@code ...Settings}), and a {@link dev.kelpfs.cli.server.ServingCommand} that lists the servers to
 * start as {@link dev.kelpfs.cli.server.Component}s. {@link dev.kelpfs.cli.server.ServerProcess} owns the resources
 * shared within a process, reloads the configuration on SIGHUP, and stops everything in reverse order.
 * {@code weed server} simply has more components.
 *
 * <p>Source: docs/protocol/command-line.md, Signals, Addresses and ports, weed server.
 */
@NullMarked
package dev.kelpfs.cli.server;

import org.jspecify.annotations.NullMarked;
