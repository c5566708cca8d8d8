package dev.kelpfs.cli;

import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.Signals;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.shell.command.ProgressScreen;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** In-memory process context. Tests can set files and environment variables and read the output. */
public final class FakeWorld {
    public final Map<String, String> environment = new HashMap<>();
    public final Map<String, String> textFiles = new HashMap<>();
    public final Disk disk;
    public String in = "";
    public boolean onTerminal;
    public Ticker ticker = Ticker.system();
    /** Ticker for progress output. Frozen, because a slow machine would otherwise print more than a fast one. */
    public Ticker progressTicker = () -> 0;
    /** Makes writes to stdout fail, as if it were a file on a full disk. */
    public boolean stdoutIsFull;

    /** How many timed waits for a stop signal elapse before one arrives. */
    public int waitsBeforeStop;

    public Path home = Path.of("/home/kim");
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    public FakeWorld() {
        this(new MemoryDisk());
    }

    public FakeWorld(Disk disk) {
        this.disk = disk;
    }

    public ProcessContext context() {
        TextFileReader files = file -> Optional.ofNullable(textFiles.get(file.toString()));
        ProgressScreen progress = new ProgressScreen(print(err), () -> onTerminal, progressTicker);
        return new ProcessContext(
                environment,
                new ByteArrayInputStream(in.getBytes(StandardCharsets.UTF_8)),
                stdoutIsFull ? full() : print(out),
                print(progress.wrap(err)),
                _ -> onTerminal,
                progress,
                files,
                () -> disk,
                InstantSource.system(),
                ticker,
                () -> new SplittableRandom(1),
                Optional.of(home),
                Path.of("/tmp"),
                () -> "10.0.0.7",
                new NoSignals());
    }

    /** Runs {@code weed} with the given arguments. */
    public ExitCode run(String... arguments) {
        return new Weed(Commands.all(), context()).run(List.of(arguments));
    }

    public String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    public String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    private static PrintStream full() {
        return new PrintStream(
                new OutputStream() {
                    @Override
                    public void write(int one) throws IOException {
                        throw new IOException("No space left on device");
                    }
                },
                true,
                StandardCharsets.UTF_8);
    }

    private static PrintStream print(OutputStream to) {
        return new PrintStream(to, true, StandardCharsets.UTF_8);
    }

    private final class NoSignals implements Signals {
        @Override
        public boolean install(Runnable reload) {
            return true;
        }

        @Override
        public void stop() {
            // No waiter to wake up.
        }

        @Override
        public void awaitStop() {
            // Simulates a server that is told to stop as soon as it has started.
        }

        @Override
        public boolean awaitStop(Duration limit) {
            return waitsBeforeStop-- <= 0;
        }
    }
}
