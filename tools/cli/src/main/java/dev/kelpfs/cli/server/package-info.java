/**
 * Server subcommands: {@code master}, {@code volume}, and {@code server}, which runs both in one process. Start at
 * {@link dev.kelpfs.cli.server.ServerCommand}.
 *
 * <p>A server command has the flags that concern its process, such as ports, directories and masters; all other flags are
 * declared by the server's configuration class. Its {@link dev.kelpfs.cli.server.Servers} action lists the servers to
 * start as {@link dev.kelpfs.cli.server.Component}s. {@link dev.kelpfs.cli.server.ServerProcess} owns the resources
 * shared within a process, reloads the configuration on SIGHUP, and stops everything in reverse order.
 * {@code weed server} simply has more components.
 *
 * <p>Source: docs/protocol/command-line.md, Signals, Addresses and ports, weed server.
 */
@NullMarked
package dev.kelpfs.cli.server;

import org.jspecify.annotations.NullMarked;
