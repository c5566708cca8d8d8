/**
 * Shell commands and their context. Start at {@link dev.kelpfs.shell.command.ShellCommand}. Commands are declared in families, in a package for their subject, and {@code dev.kelpfs.shell.ShellCommands} lists the families.
 *
 *
 * <p>{@code ProgressScreen} is the progress display of the shell and the other {@code weed} subcommands.
 */
@NullMarked
package dev.kelpfs.shell.command;

import org.jspecify.annotations.NullMarked;
