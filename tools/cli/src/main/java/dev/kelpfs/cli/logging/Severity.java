package dev.kelpfs.cli.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.Locale;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/** SeaweedFS's four severities, lowest first. */
public enum Severity {
    INFO,
    WARNING,
    ERROR,
    FATAL;

    /** Marks an error as fatal: the process is about to exit. */
    public static final Marker FATAL_MARKER = MarkerFactory.getMarker("FATAL");

    static Severity of(ILoggingEvent event) {
        int level = event.getLevel().toInt();
        if (level < Level.WARN_INT) return INFO;
        if (level < Level.ERROR_INT) return WARNING;
        boolean fatal = event.getMarkerList() != null && event.getMarkerList().contains(FATAL_MARKER);
        return fatal ? FATAL : ERROR;
    }

    /**
     * Parses the value of {@code -stderrthreshold}: a severity name or its zero-based number.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    static Severity parse(String text) {
        for (Severity severity : values()) {
            boolean named = severity.name().equals(text.toUpperCase(Locale.ROOT));
            if (named || Integer.toString(severity.ordinal()).equals(text)) return severity;
        }
        throw new IllegalArgumentException(
                "-stderrthreshold must be INFO, WARNING, ERROR or FATAL, got \"" + text + "\"");
    }

    char letter() {
        return name().charAt(0);
    }
}
