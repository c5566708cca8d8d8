/**
 * The admin shell. Reads commands from a terminal or a pipe and runs them against masters and volume servers over gRPC.
 * Start at {@link dev.kelpfs.shell.Shell}. {@link dev.kelpfs.shell.ShellCommands} lists the commands, each in its own
 * file in the package named after its prefix.
 *
 * <p>To add a command, create a class next to its siblings and add it to that list. Every listing is also available as
 * JSON, commands verify their result before reporting success, and errors are exceptions whose message says what to do
 * next.
 *
 * <p>Source: docs/protocol/shell.md, Administration shell.
 */
@NullMarked
package dev.kelpfs.shell;

import org.jspecify.annotations.NullMarked;
