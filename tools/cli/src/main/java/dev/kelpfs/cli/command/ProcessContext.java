package dev.kelpfs.cli.command;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.shell.command.ProgressScreen;
import dev.kelpfs.storage.StoreEnvironment;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A command's environment: streams, files, clocks and signals. Only {@code dev.kelpfs.cli.Main} creates the real one.
 *
 * @param in standard input; opened only by commands that read it
 * @param terminals reports which standard streams are terminals
 * @param progress displays the progress of long-running work on standard error
 * @param files reads text files
 * @param disk the process's disk access; creating it loads native code, so lightweight commands avoid it
 * @param random a cryptographically strong, thread-safe generator
 * @param detectedHost this machine's address, detected on first use
 * @param signals stop and reload signals for servers
 */
public record ProcessContext(
        Map<String, String> environment,
        InputStream in,
        PrintStream out,
        PrintStream err,
        Terminals terminals,
        ProgressScreen progress,
        TextFileReader files,
        Supplier<Disk> disk,
        InstantSource clock,
        Ticker ticker,
        Supplier<RandomGenerator> random,
        Optional<Path> home,
        Path temporaryDirectory,
        Supplier<String> detectedHost,
        Signals signals) {
    public ProcessContext {
        environment = Map.copyOf(environment);
    }

    /** Returns what a command needs to open volumes on the local disk. */
    public StoreEnvironment storage() {
        return new StoreEnvironment(disk.get(), clock, ticker, random.get());
    }
}
