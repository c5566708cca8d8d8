/** The {@code shell} subcommand, which creates and runs the shell from the {@code shell} module. */
@NullMarked
package dev.kelpfs.cli.shell;

import org.jspecify.annotations.NullMarked;
