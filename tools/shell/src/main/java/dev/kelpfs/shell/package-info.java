/**
 * The admin shell. Reads commands from a terminal or a pipe and runs them against masters and volume servers over gRPC.
 * Start at {@link dev.kelpfs.shell.Shell}. {@link dev.kelpfs.shell.ShellCommands} lists the families of commands, each in
 * the package named after its prefix.
 *
 * <p>To add a command, declare it in its family; see CONTRIBUTING.md. By convention, listings are
 * also available as JSON, commands verify their result before reporting success, and errors are exceptions whose
 * message tells the user what to do next.
 *
 * <p>Source: docs/protocol/shell.md, Administration shell.
 */
@NullMarked
package dev.kelpfs.shell;

import org.jspecify.annotations.NullMarked;
