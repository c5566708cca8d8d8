package dev.kelpfs.shell.command;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.admin.ProgressState;
import dev.kelpfs.core.Ticker;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The progress display of a process. On a terminal, it updates a single line in place and erases the line at the end;
 * on a file or pipe, it appends a line per update. Thread-safe.
 */
public final class ProgressScreen {
    private static final String CLEAR_LINE = "\r\u001b[K";
    /** Disables line wrapping, since a wrapped line could not be erased. */
    private static final String NO_WRAP = "\u001b[?7l";

    private static final String WRAP = "\u001b[?7h";

    private static final Duration TERMINAL_INTERVAL = Duration.ofMillis(200);
    private static final Duration LINE_INTERVAL = Duration.ofSeconds(10);
    /** Update interval for JSON output. Kept short because the consuming application shows the updates to its user. */
    private static final Duration JSON_INTERVAL = Duration.ofSeconds(1);

    private final PrintStream err;
    private final BooleanSupplier onTerminal;
    private final Ticker ticker;
    /** Number of tasks currently showing progress. */
    private volatile int open;
    /** Cached result of the terminal check; null until first needed. */
    @GuardedBy("this")
    private @Nullable Boolean isTerminal;
    /** True while the terminal shows a line that must be erased. */
    @GuardedBy("this")
    private boolean shown;

    /**
     * Creates a display.
     *
     * @param err the stream that progress is written to; other output to the same terminal must go through
     *     {@link #wrap}
     * @param onTerminal checks whether {@code err} is a terminal; called only for long-running tasks
     */
    public ProgressScreen(PrintStream err, BooleanSupplier onTerminal, Ticker ticker) {
        this.err = err;
        this.onTerminal = onTerminal;
        this.ticker = ticker;
    }

    /**
     * Starts showing a task's progress.
     *
     * @param label task name at the start of the line
     * @param unit the unit being counted, e.g. "files"; empty to count only bytes
     * @param isJson whether to format progress as JSON when writing to a file or pipe
     */
    public Progress start(String label, String unit, boolean isJson) {
        return new Progress(this, label, unit, isJson);
    }

    /**
     * Wraps a stream that writes to the same terminal, so that the progress line is erased before other text is
     * written.
     */
    public OutputStream wrap(OutputStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                // Skip the lock when no progress is shown, which is always true for servers, so that their streams
                // never block each other.
                if (open == 0) out.write(bytes, from, length);
                else eraseAndWrite(out, bytes, from, length);
            }
        };
    }

    private synchronized void eraseAndWrite(OutputStream out, byte[] bytes, int from, int length) throws IOException {
        erase();
        out.write(bytes, from, length);
    }

    Ticker ticker() {
        return ticker;
    }

    /** Returns the interval between updates. */
    Duration updateInterval(boolean isJson) {
        if (isTerminal()) return TERMINAL_INTERVAL;
        return isJson ? JSON_INTERVAL : LINE_INTERVAL;
    }

    private synchronized boolean isTerminal() {
        if (isTerminal == null) isTerminal = onTerminal.getAsBoolean();
        return isTerminal;
    }

    synchronized void open() {
        open++;
    }

    synchronized void show(ProgressState state, boolean isJson) {
        if (isTerminal()) {
            err.print(CLEAR_LINE + NO_WRAP + state.text() + WRAP);
            shown = true;
        } else {
            err.println(isJson ? state.json() : state.text());
        }
        err.flush();
    }

    synchronized void close() {
        erase();
        open--;
    }

    @GuardedBy("this")
    private void erase() {
        if (!shown) return;
        err.print(CLEAR_LINE);
        err.flush();
        shown = false;
    }
}
