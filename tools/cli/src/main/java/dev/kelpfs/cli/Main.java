package dev.kelpfs.cli;

import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.Signals;
import dev.kelpfs.cli.command.Terminals;
import dev.kelpfs.cli.server.DetectedHost;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.shell.command.ProgressScreen;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Process entry point. Creates the real clock, file access, signals and streams that commands use. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        NameCache.shorten();
        ProcessContext context = context(System.getenv(), new TextFiles(), new ProcessSignals());
        System.exit(new Weed(Commands.all(), context).run(List.of(arguments)).number());
    }

    /** Creates the real process context. The parameters are the dependencies that the AOT training run stubs out. */
    static ProcessContext context(Map<String, String> environment, TextFileReader files, Signals signals) {
        Terminals terminals = new ProcessTerminals();
        OutputStream err = new FileOutputStream(FileDescriptor.err);
        ProgressScreen progress =
                new ProgressScreen(utf8(err), () -> terminals.isTerminal(Terminals.Standard.ERR), Ticker.system());
        return new ProcessContext(
                environment,
                System.in,
                utf8(progress.wrap(new FileOutputStream(FileDescriptor.out))),
                utf8(progress.wrap(err)),
                terminals,
                progress,
                files,
                () -> Machine.DISK,
                InstantSource.system(),
                Ticker.system(),
                () -> Machine.RANDOM,
                Optional.ofNullable(System.getProperty("user.home")).map(Path::of),
                Path.of(System.getProperty("java.io.tmpdir")),
                DetectedHost::find,
                signals);
    }

    /** Lazy holder for process-wide singletons. */
    private static final class Machine {
        static final Disk DISK = RealDisk.create();
        static final SecureRandom RANDOM = new SecureRandom();
    }

    /** Returns a stream that always writes UTF-8, regardless of the locale, as log collectors expect. */
    private static PrintStream utf8(OutputStream target) {
        return new PrintStream(target, true, StandardCharsets.UTF_8);
    }
}
