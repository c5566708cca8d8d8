package dev.kelpfs.cli.logging;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LocationAwareLogger;

/** Forwards {@code java.util.logging} records, which some libraries use, to the main log. */
final class JulBridge extends Handler {
    private static final String CALLER_BOUNDARY = java.util.logging.Logger.class.getName();

    private final SimpleFormatter formatter = new SimpleFormatter();

    private JulBridge() {}

    /**
     * Installs the bridge.
     *
     * @param lowest lowest level to forward; records below it are never created
     */
    static void install(Level lowest) {
        LogManager.getLogManager().reset();
        java.util.logging.Logger root = java.util.logging.Logger.getLogger("");
        root.setLevel(lowest);
        root.addHandler(new JulBridge());
    }

    @Override
    public void publish(LogRecord record) {
        String name = record.getLoggerName() == null ? "java" : record.getLoggerName();
        if (LoggerFactory.getLogger(name) instanceof LocationAwareLogger logger) {
            String message = formatter.formatMessage(record);
            // gRPC puts a whole stack trace into its message about a name that does not resolve.
            if (name.startsWith("io.grpc."))
                message = message.lines().findFirst().orElse("");
            logger.log(null, CALLER_BOUNDARY, levelOf(record), message, null, record.getThrown());
        }
    }

    private static int levelOf(LogRecord record) {
        int level = record.getLevel().intValue();
        if (level >= Level.SEVERE.intValue()) return LocationAwareLogger.ERROR_INT;
        if (level >= Level.WARNING.intValue()) return LocationAwareLogger.WARN_INT;
        return level >= Level.INFO.intValue() ? LocationAwareLogger.INFO_INT : LocationAwareLogger.DEBUG_INT;
    }

    @Override
    public void flush() {
        // Nothing to do: log lines are flushed as they are written.
    }

    @Override
    public void close() {
        // No resources to release.
    }
}
