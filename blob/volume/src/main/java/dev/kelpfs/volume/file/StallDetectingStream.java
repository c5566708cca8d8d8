package dev.kelpfs.volume.file;

import dev.kelpfs.core.BulkFilterStream;
import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/**
 * Wraps a stream from another server and closes it if a read stalls, so that a peer that fails without closing the
 * connection cannot block a thread forever. A virtual thread acts as the watchdog. Supports a single reader thread.
 */
final class StallDetectingStream extends BulkFilterStream {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final long NOT_READING = Long.MIN_VALUE;

    private final Ticker ticker;
    private final Thread watcher;

    /** Start time of the current read. */
    private volatile long readStartNanos = NOT_READING;

    StallDetectingStream(InputStream in, Ticker ticker) {
        super(in);
        this.ticker = ticker;
        watcher = Thread.ofVirtual().name("kelp-chunk-watcher").start(this::watch);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        readStartNanos = ticker.nanos();
        try {
            return in.read(target, offset, length);
        } finally {
            readStartNanos = NOT_READING;
        }
    }

    @Override
    public void close() throws IOException {
        watcher.interrupt();
        super.close();
    }

    private void watch() {
        try {
            while (true) {
                Thread.sleep(CHECK_INTERVAL);
                long since = readStartNanos;
                if (since != NOT_READING && ticker.nanos() - since > TIMEOUT.toNanos()) {
                    in.close();
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            // Ignore the failure; the reading thread gets its own error.
            return;
        }
    }
}
