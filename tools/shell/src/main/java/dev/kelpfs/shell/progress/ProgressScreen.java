package dev.kelpfs.shell.progress;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Where a process shows its progress. A terminal has one line for it, which is replaced in place and erased at the end; a file or pipe gets
 * new lines. Safe for all threads.
 */
public final class ProgressScreen {
    private static final String START_OF_EMPTY_LINE = "\r\u001b[K";
    /** The terminal cuts a long line off instead of going on in the next row, where it could not be erased. */
    private static final String CUT = "\u001b[?7l";
    private static final String WRAP = "\u001b[?7h";

    private static final Duration IN_PLACE = Duration.ofMillis(200);
    private static final Duration BETWEEN_LINES = Duration.ofSeconds(10);
    /** For a program that shows the progress to somebody. */
    private static final Duration BETWEEN_JSON = Duration.ofSeconds(1);

    private final PrintStream err;
    private final BooleanSupplier onTerminal;
    private final Ticker ticker;
    /** How many works show their progress now. */
    private volatile int open;
    /** Guarded by this. Null until somebody has to know. */
    @GuardedBy("this")
    private @Nullable Boolean isTerminal;
    /** Guarded by this. Whether the terminal shows a line that has to be erased. */
    @GuardedBy("this")
    private boolean shown;

    /**
     * @param err gets the progress; other output to the same terminal goes through {@link #beside}
     * @param onTerminal whether that is a terminal; asked only for work that takes some time
     */
    public ProgressScreen(PrintStream err, BooleanSupplier onTerminal, Ticker ticker) {
        this.err = err;
        this.onTerminal = onTerminal;
        this.ticker = ticker;
    }

    /**
     * Begins to show some work.
     *
     * @param what names the work, at the start of the line
     * @param things what is counted, as in "files"; empty if only bytes are
     * @param isForProgram whether the lines in a file or pipe are JSON
     */
    public Progress start(String what, String things, boolean isForProgram) {
        return new Progress(this, what, things, isForProgram);
    }

    /** A stream to the same terminal: the line of the progress is erased before other text is written. */
    public OutputStream beside(OutputStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                // Servers have no progress, so that one of their streams never waits for the other.
                if (open == 0) out.write(bytes, from, length);
                else writeAlone(out, bytes, from, length);
            }
        };
    }

    private synchronized void writeAlone(OutputStream out, byte[] bytes, int from, int length) throws IOException {
        erase();
        out.write(bytes, from, length);
    }

    Ticker ticker() {
        return ticker;
    }

    /** How long a line stays before the next one. */
    Duration pause(boolean isForProgram) {
        if (isTerminal()) return IN_PLACE;
        return isForProgram ? BETWEEN_JSON : BETWEEN_LINES;
    }

    private synchronized boolean isTerminal() {
        if (isTerminal == null) isTerminal = onTerminal.getAsBoolean();
        return isTerminal;
    }

    synchronized void open() {
        open++;
    }

    synchronized void show(ProgressState state, boolean isForProgram) {
        if (isTerminal()) {
            err.print(START_OF_EMPTY_LINE + CUT + state.text() + WRAP);
            shown = true;
        } else {
            err.println(isForProgram ? state.json() : state.text());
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
        err.print(START_OF_EMPTY_LINE);
        err.flush();
        shown = false;
    }
}
