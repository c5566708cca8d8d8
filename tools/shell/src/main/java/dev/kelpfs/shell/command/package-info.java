/**
 * Shell commands and their context. Start at {@link dev.kelpfs.shell.command.ShellCommand}. Commands are declared in families, in a package named after their prefix, and {@code dev.kelpfs.shell.ShellCommands} lists the families.
 */
@NullMarked
package dev.kelpfs.shell.command;

import org.jspecify.annotations.NullMarked;
