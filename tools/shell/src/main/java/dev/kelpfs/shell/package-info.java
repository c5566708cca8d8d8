/**
 * The admin shell. Reads commands from a terminal or a pipe and runs them against masters and volume servers over gRPC.
 * Start at {@link dev.kelpfs.shell.Shell}. {@link dev.kelpfs.shell.ShellCommands} lists the commands; each command has
 * its own file in the package named after its prefix.
 *
 * <p>To add a command, create a class in the matching package and register it in that list. By convention, listings are
 * also available as JSON, commands verify their result before reporting success, and errors are exceptions whose
 * message tells the user what to do next.
 *
 * <p>Source: docs/protocol/shell.md, Administration shell.
 */
@NullMarked
package dev.kelpfs.shell;

import org.jspecify.annotations.NullMarked;
