/**
 * Subcommands and their context. Start at {@link dev.kelpfs.cli.command.Command}. Each subcommand is declared
 * in a package for its subject area, and {@code dev.kelpfs.cli.Commands} lists them all.
 */
@NullMarked
package dev.kelpfs.cli.command;

import org.jspecify.annotations.NullMarked;
