/**
 * Progress display for the shell and the other {@code weed} subcommands. Start at
 * {@link dev.kelpfs.shell.progress.ProgressScreen}.
 */
@NullMarked
package dev.kelpfs.shell.progress;

import org.jspecify.annotations.NullMarked;
