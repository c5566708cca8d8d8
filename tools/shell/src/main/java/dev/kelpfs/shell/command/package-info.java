/**
 * The shell command interface and its context. Start at {@link dev.kelpfs.shell.command.ShellCommand}. Each command has
 * its own class, in a package named after the command's prefix, and {@code dev.kelpfs.shell.ShellCommands} lists them
 * all.
 */
@NullMarked
package dev.kelpfs.shell.command;

import org.jspecify.annotations.NullMarked;
