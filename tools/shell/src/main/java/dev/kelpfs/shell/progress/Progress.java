package dev.kelpfs.shell.progress;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.PeriodicTask;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/**
 * The progress of some work, as {@link ProgressScreen} shows it: after half a second at a terminal, and then also while nothing is
 * reported. Any thread may report; {@link #close} ends it.
 */
public final class Progress implements AutoCloseable {
    private static final Duration FIRST = Duration.ofMillis(500);

    private final ProgressScreen screen;
    private final String what;
    private final String things;
    private final boolean isForProgram;
    private final long startNanos;
    /** So that time goes on in a line whose work is one long call to a server. */
    private final PeriodicTask repetition;
    /** Guarded by this, as all below. */
    @GuardedBy("this")
    private long done;
    @GuardedBy("this")
    private long all;
    @GuardedBy("this")
    private long bytes;
    @GuardedBy("this")
    private long allBytes;
    @GuardedBy("this")
    private long shownNanos;
    @GuardedBy("this")
    private boolean closed;

    Progress(ProgressScreen screen, String what, String things, boolean isForProgram) {
        this.screen = screen;
        this.what = what;
        this.things = things;
        this.isForProgram = isForProgram;
        this.startNanos = screen.ticker().nanos();
        this.shownNanos = startNanos;
        screen.open();
        this.repetition = new PeriodicTask(
                "progress display", Thread.ofVirtual().factory(), screen.ticker(), FIRST, this::show).start();
    }

    /** Sets how much there is to do, which may be known only later. 0 is unknown. */
    public synchronized Progress of(long allThings, long allOfTheBytes) {
        all = allThings;
        allBytes = allOfTheBytes;
        return this;
    }

    /** Reports the number of bytes since the start. */
    public synchronized void reached(long doneBytes) {
        bytes = doneBytes;
        show();
    }

    /** Reports how many things are done since the start. */
    public synchronized void counted(long doneThings) {
        done = doneThings;
        show();
    }

    /** Reports more of both. */
    public synchronized void add(long moreThings, long moreBytes) {
        done += moreThings;
        bytes += moreBytes;
        show();
    }

    /** The same stream, whose bytes are reported when they are read. */
    public InputStream reading(InputStream stream) {
        return new FilterInputStream(stream) {
            @Override
            public int read() throws IOException {
                int one = in.read();
                if (one >= 0) add(0, 1);
                return one;
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int count = in.read(bytes, from, length);
                if (count > 0) add(0, count);
                return count;
            }
        };
    }

    private synchronized void show() {
        Duration elapsed = screen.ticker().since(startNanos);
        if (closed || elapsed.compareTo(FIRST) < 0) return;
        boolean isFirst = shownNanos == startNanos;
        Duration pause = screen.pause(isForProgram);
        if (screen.ticker().since(shownNanos).compareTo(isFirst && pause.compareTo(FIRST) < 0 ? FIRST : pause) < 0) return;
        screen.show(new ProgressState(what, things, done, all, bytes, allBytes, elapsed), isForProgram);
        shownNanos = screen.ticker().nanos();
    }

    /** Erases the line. */
    @Override
    public void close() {
        repetition.stop();
        synchronized (this) {
            if (closed) return;
            closed = true;
        }
        screen.close();
    }
}
