package dev.kelpfs.cli.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Configures process-wide logging before the first message. */
public final class Logging {
    private static final String KELP_LOGGER = "dev.kelpfs";
    private static final int LIBRARY_VERBOSITY = 4;

    private static volatile Optional<Path> directory = Optional.empty();

    private Logging() {}

    /** Returns the file with all messages of this process, or empty if it logs only to stderr. */
    public static Optional<Path> file() {
        return directory.map(logs -> logs.toAbsolutePath().normalize().resolve("weed.INFO"));
    }

    /**
     * Configures logging. If called again, as with several servers in one process, the last settings win.
     *
     * @param err receives lines that are not written to files, and those at or above the stderr threshold
     */
    public static synchronized void start(LogSettings settings, PrintStream err) {
        directory = settings.directory();
        ZoneId zone = ZoneId.systemDefault();
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        LineAppender appender = new LineAppender(
                new LineFormat(settings.json(), settings.verbosity() > 0, zone),
                err,
                directory.map(logs -> files(logs, settings, zone)),
                settings.directory().isEmpty() || settings.alsoToStderr(),
                settings.stderrThreshold());
        appender.setContext(context);
        appender.start();
        boolean libraries = settings.verbosity() >= LIBRARY_VERBOSITY;
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(libraries ? Level.DEBUG : Level.WARN);
        root.addAppender(appender);
        // Ratis logs every lost connection with a stack trace; the masters log the important events themselves.
        if (!libraries) context.getLogger("org.apache.ratis").setLevel(Level.ERROR);
        // Kafka logs an unreachable broker several times per second; the filer logs it once.
        if (!libraries) context.getLogger("org.apache.kafka").setLevel(Level.ERROR);
        // The RabbitMQ client logs every lost connection as an error; the gateway already logs the cause once when it
        // starts queuing events.
        if (!libraries) context.getLogger("com.rabbitmq").setLevel(Level.OFF);
        // On every request, the Azure client warns that the JDK will set the Content-Length header.
        if (!libraries) context.getLogger("com.azure.core.http.jdk").setLevel(Level.ERROR);
        // SSHD logs every client disconnect as an error; the SFTP server logs real failures itself. Ratis logs a
        // harmless JMX bean registration failure.
        if (!libraries) context.getLogger("org.apache.sshd").setLevel(Level.OFF);
        if (!libraries) context.getLogger("org.apache.ratis.util.JmxRegister").setLevel(Level.OFF);
        // Netty warns if it finds no MAC address, although it works without one. On a machine with no network
        // interface, every command's output would start with that warning.
        for (String packagePrefix : libraries ? List.<String>of() : List.of("", "io.grpc.netty.shaded.")) {
            context.getLogger(packagePrefix + "io.netty.util.internal.MacAddressUtil")
                    .setLevel(Level.ERROR);
        }
        context.getLogger(KELP_LOGGER).setLevel(levelOf(settings.verbosity()));
        if (!settings.modules().isEmpty()) context.addTurboFilter(new ModuleFilter(settings.modules()));
        JulBridge.install(libraries ? java.util.logging.Level.INFO : java.util.logging.Level.WARNING);
    }

    static Level levelOf(int verbosity) {
        if (verbosity <= LogSettings.WARNINGS_ONLY) return Level.WARN;
        if (verbosity <= 0) return Level.INFO;
        return verbosity <= 2 ? Level.DEBUG : Level.TRACE;
    }

    private static LogFiles files(Path directory, LogSettings settings, ZoneId zone) {
        LogFiles.Writer writer = new LogFiles.Writer(
                hostName(),
                System.getProperty("user.name", "unknown"),
                ProcessHandle.current().pid());
        LogFiles.Rotation rotation =
                new LogFiles.Rotation(settings.maxFileBytes(), settings.maxFileAge(), settings.maxFiles());
        return new LogFiles(directory, writer, rotation, zone);
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    /** Applies per-file verbosity. */
    private static final class ModuleFilter extends TurboFilter {
        private final ModuleVerbosity modules;

        ModuleFilter(ModuleVerbosity modules) {
            this.modules = modules;
        }

        @Override
        public FilterReply decide(
                @Nullable Marker marker,
                Logger logger,
                Level level,
                @Nullable String format,
                Object @Nullable [] parameters,
                @Nullable Throwable thrown) {
            OptionalInt verbosity = modules.of(logger.getName());
            if (verbosity.isEmpty()) return FilterReply.NEUTRAL;
            boolean enabled = level.isGreaterOrEqual(levelOf(verbosity.getAsInt()));
            return enabled ? FilterReply.ACCEPT : FilterReply.DENY;
        }
    }
}
