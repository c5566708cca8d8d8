package dev.kelpfs.cli.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** Writes log lines to stderr, to files, or to both. Thread-safe; lines are never interleaved. */
final class LineAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private final LineFormat format;
    private final PrintStream err;
    private final Optional<LogFiles> files;
    private final boolean allToStderr;
    private final Severity stderrThreshold;

    /**
     * Keeps lines in the same order across all outputs. A lock rather than {@code synchronized}, so that waiting
     * virtual threads release their carrier.
     */
    private final ReentrantLock writeLock = new ReentrantLock();

    /** Set after a file write fails, so that the failure is reported only once. */
    @GuardedBy("writeLock")
    private boolean filesFailed;

    LineAppender(
            LineFormat format,
            PrintStream err,
            Optional<LogFiles> files,
            boolean allToStderr,
            Severity stderrThreshold) {
        this.format = format;
        this.err = err;
        this.files = files;
        this.allToStderr = allToStderr;
        this.stderrThreshold = stderrThreshold;
    }

    @Override
    protected void append(ILoggingEvent event) {
        String line = format.format(event);
        Severity severity = Severity.of(event);
        writeLock.lock();
        try {
            boolean inFile = files.isPresent() && !filesFailed && write(files.get(), severity, line, event);
            if (!inFile || allToStderr || severity.compareTo(stderrThreshold) >= 0) {
                err.print(line);
                err.flush();
            }
        } finally {
            writeLock.unlock();
        }
    }

    @GuardedBy("writeLock")
    private boolean write(LogFiles target, Severity severity, String line, ILoggingEvent event) {
        try {
            target.write(severity, line, event.getInstant());
            return true;
        } catch (IOException e) {
            filesFailed = true;
            err.println("failed to write log files; logging only to stderr from now on: " + e.getMessage());
            return false;
        }
    }
}
