package dev.kelpfs.cli.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import dev.kelpfs.core.json.JsonObject;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/**
 * Formats a log event as {@code Lmmdd hh:mm:ss.uuuuuu file:line text} in local time, or as one JSON object per line in
 * UTC. An exception that indicates a bug is logged with its stack trace. An exception from an external failure is
 * logged as its chain of cause messages, with the stack trace only if verbosity is above 0.
 */
final class LineFormat {
    private static final DateTimeFormatter PLAIN_TIME = DateTimeFormatter.ofPattern("MMdd HH:mm:ss.SSSSSS");
    private static final DateTimeFormatter JSON_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.nnnnnnnnn'Z'");

    private final boolean json;
    private final boolean stackTraces;
    private final ZoneId zone;

    LineFormat(boolean json, boolean stackTraces, ZoneId zone) {
        this.json = json;
        this.stackTraces = stackTraces;
        this.zone = zone;
    }

    /** Returns the formatted line, including the line terminator. */
    String format(ILoggingEvent event) {
        StackTraceElement[] callers = event.getCallerData();
        boolean known = callers.length > 0 && callers[0].getFileName() != null;
        String file = known ? callers[0].getFileName() : event.getLoggerName();
        int line = known ? Math.max(0, callers[0].getLineNumber()) : 0;
        String text = event.getFormattedMessage() + exceptionText(event.getThrowableProxy());
        return json ? jsonLine(event, file, line, text) : plainLine(event, file, line, text);
    }

    private String plainLine(ILoggingEvent event, String file, int line, String text) {
        ZonedDateTime time = event.getInstant().atZone(zone);
        return Severity.of(event).letter() + PLAIN_TIME.format(time) + " " + file + ":" + line + " " + text + "\n";
    }

    private static String jsonLine(ILoggingEvent event, String file, int line, String text) {
        return new JsonObject()
                        .put("ts", JSON_TIME.format(event.getInstant().atOffset(ZoneOffset.UTC)))
                        .put("level", Severity.of(event).toString())
                        .put("file", file)
                        .put("line", line)
                        .put("msg", text)
                + "\n";
    }

    private String exceptionText(IThrowableProxy thrown) {
        if (thrown == null) return "";
        if (stackTraces || isBug(thrown))
            return "\n" + ThrowableProxyUtil.asString(thrown).stripTrailing();
        StringBuilder chain = new StringBuilder();
        for (IThrowableProxy at = thrown; at != null; at = at.getCause()) {
            chain.append(": ").append(at.getMessage() == null ? at.getClassName() : at.getMessage());
        }
        return chain.toString();
    }

    private static boolean isBug(IThrowableProxy thrown) {
        return thrown instanceof ThrowableProxy proxy
                && (proxy.getThrowable() instanceof RuntimeException || proxy.getThrowable() instanceof Error);
    }
}
