/**
 * Subcommands and their context. Start at {@link dev.kelpfs.cli.command.Command}. Each subcommand is declared
 * in a package for its subject area, and {@code dev.kelpfs.cli.Commands} lists them all.
 *
 *
 * <p>{@code ToolRun} gives the commands that are not servers their exit codes and error messages. {@code ConfigurationFiles} loads the configuration: each module declares the keys that it reads, and {@code ConfigurationKeys} combines the lists.
 */
@NullMarked
package dev.kelpfs.cli.command;

import org.jspecify.annotations.NullMarked;
