package dev.kelpfs.shell;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.shell.command.ProgressScreen;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * The environment that a shell runs in.
 *
 * @param interactive true on a terminal, which enables the prompt and line editing
 * @param historyFile command history from earlier sessions
 * @param progress displays the progress of long-running commands
 * @param random a cryptographically strong, thread-safe random generator
 * @param clientName lock holder name shown to other administrators
 */
public record ShellContext(
        InputStream in,
        PrintStream out,
        PrintStream err,
        boolean interactive,
        Path historyFile,
        String clientName,
        Ticker ticker,

        ProgressScreen progress,
        RandomGenerator random,
        InstantSource clock) {}
