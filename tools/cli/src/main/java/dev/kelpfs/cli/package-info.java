/**
 * The {@code weed} command. Start at {@link dev.kelpfs.cli.Weed}, which parses the command line and runs a subcommand.
 * {@link dev.kelpfs.cli.Commands} lists the subcommands, and {@link dev.kelpfs.cli.Main} creates the real clock, files
 * and signals.
 *
 * <p>This is the top-level module, and the only one that uses real clocks, the environment, signals and exit codes. It
 * is also the only one that wires the other modules together, using plain constructors in one file per subcommand.
 * Rules, such as how a flag's value is resolved or what a configuration forbids, are functions in separate packages and
 * are tested without starting a process.
 */
@NullMarked
package dev.kelpfs.cli;

import org.jspecify.annotations.NullMarked;
