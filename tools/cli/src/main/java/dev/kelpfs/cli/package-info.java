/**
 * The {@code weed} command. Start at {@link dev.kelpfs.cli.Weed}, which parses the command line and runs a subcommand.
 * {@link dev.kelpfs.cli.Commands} lists the subcommands, and {@link dev.kelpfs.cli.Main} supplies the real clock, file
 * system and signal handling.
 *
 * <p>This is the top-level module, and the only one that uses real clocks, the environment, signals and exit codes. It
 * is also the only one that wires the other modules together, using plain constructors in one file per subcommand.
 * Logic such as flag resolution and configuration validation lives in separate packages and is tested without starting
 * a process.
 *
 *
 * <p>The shell completion scripts of {@code AutocompleteCommand} embed all commands and flags, so that completion does not start a JVM.
 */
@NullMarked
package dev.kelpfs.cli;

import org.jspecify.annotations.NullMarked;
