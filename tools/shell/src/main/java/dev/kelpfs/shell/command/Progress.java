package dev.kelpfs.shell.command;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.ProgressState;
import dev.kelpfs.core.PeriodicTask;
import java.time.Duration;

/**
 * Tracks the progress of a task for {@link ProgressScreen}. On a terminal, the progress line appears after half a
 * second and keeps refreshing even without updates. Any thread may report progress; {@link #close} ends the display.
 */
public final class Progress implements ProgressMeter {
    private static final Duration INITIAL_DELAY = Duration.ofMillis(500);

    private final ProgressScreen screen;
    private final String label;
    private final String unit;
    private final boolean isJson;
    private final long startNanos;
    /** Keeps the elapsed time ticking while the task is blocked in one long server call. */
    private final PeriodicTask refresher;
    /** Guarded by {@code this}, as are all fields below. */
    @GuardedBy("this")
    private long done;

    @GuardedBy("this")
    private long total;

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private long totalBytes;

    @GuardedBy("this")
    private long shownNanos;

    @GuardedBy("this")
    private boolean closed;

    Progress(ProgressScreen screen, String label, String unit, boolean isJson) {
        this.screen = screen;
        this.label = label;
        this.unit = unit;
        this.isJson = isJson;
        this.startNanos = screen.ticker().nanos();
        this.shownNanos = startNanos;
        screen.open();
        this.refresher = new PeriodicTask(
                        "progress display", Thread.ofVirtual().factory(), screen.ticker(), INITIAL_DELAY, this::show)
                .start();
    }

    /** Sets the total item and byte counts; 0 means unknown. May be called after the task has started. */
    @Override
    public synchronized Progress withTotal(long items, long byteCount) {
        total = items;
        totalBytes = byteCount;
        return this;
    }

    /** Sets the number of bytes processed so far. */
    public synchronized void setBytesDone(long doneBytes) {
        bytes = doneBytes;
        show();
    }

    /** Sets the number of items processed so far. */
    public synchronized void setItemsDone(long doneItems) {
        done = doneItems;
        show();
    }

    @Override
    public synchronized void add(long moreItems, long moreBytes) {
        done += moreItems;
        bytes += moreBytes;
        show();
    }

    private synchronized void show() {
        Duration elapsed = screen.ticker().since(startNanos);
        if (closed || elapsed.compareTo(INITIAL_DELAY) < 0) return;
        boolean isFirst = shownNanos == startNanos;
        Duration interval = screen.updateInterval(isJson);
        if (screen.ticker()
                        .since(shownNanos)
                        .compareTo(isFirst && interval.compareTo(INITIAL_DELAY) < 0 ? INITIAL_DELAY : interval)
                < 0) return;
        screen.show(new ProgressState(label, unit, done, total, bytes, totalBytes, elapsed), isJson);
        shownNanos = screen.ticker().nanos();
    }

    /** Erases the progress line. */
    @Override
    public void close() {
        refresher.stop();
        synchronized (this) {
            if (closed) return;
            closed = true;
        }
        screen.close();
    }
}
