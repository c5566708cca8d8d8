package dev.kelpfs.benchmarks.load;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** One thread of the built-in load generator: a selector and its share of the connections. */
final class LoadThread implements Callable<LoadThread.ThreadResult> {
    /** Buffer space reserved for the request target; larger than any target that the benchmarks generate. */
    private static final int MAX_TARGET_BYTES = 512;

    private static final long SELECT_MILLIS = 50;

    private final Workload workload;
    private final Supplier<byte[]> targets;
    private final int connections;
    private final long durationNanos;
    private final Ticker ticker;
    private final byte[] head;
    private final byte[] rest;
    private final Histogram latencies = new Histogram(2);
    private long failures;

    /** The result of one thread. */
    record ThreadResult(Histogram latencies, long failures) {}

    LoadThread(Workload workload, Supplier<byte[]> targets, int connections, long durationNanos, Ticker ticker) {
        this.workload = workload;
        this.targets = targets;
        this.connections = connections;
        this.durationNanos = durationNanos;
        this.ticker = ticker;
        this.head = workload.head().getBytes(StandardCharsets.US_ASCII);
        byte[] tail = workload.tail().getBytes(StandardCharsets.US_ASCII);
        byte[] body = workload.body();
        this.rest = new byte[tail.length + body.length];
        System.arraycopy(tail, 0, rest, 0, tail.length);
        System.arraycopy(body, 0, rest, tail.length, body.length);
    }

    @Override
    public ThreadResult call() throws IOException {
        List<LoadConnection> open = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            for (int i = 0; i < connections; i++) open.add(connect(selector));
            long start = ticker.nanos();
            for (LoadConnection connection : open) sendNext(connection);
            while (ticker.nanos() - start < durationNanos) {
                selector.select(key -> serve(key, selector, open), SELECT_MILLIS);
            }
        } finally {
            for (LoadConnection connection : open) connection.close();
        }
        return new ThreadResult(latencies, failures);
    }

    private LoadConnection connect(Selector selector) throws IOException {
        return LoadConnection.open(workload, selector, head.length + MAX_TARGET_BYTES + rest.length);
    }

    private void sendNext(LoadConnection connection) throws IOException {
        connection.send(head, targets.get(), rest, ticker.nanos());
    }

    private void serve(SelectionKey key, Selector selector, List<LoadConnection> open) {
        LoadConnection connection = (LoadConnection) key.attachment();
        try {
            if (key.isWritable()) connection.flush();
            if (!key.isReadable()) return;
            int status = connection.receive();
            if (status == 0) return;
            latencies.recordValue(ticker.nanos() - connection.sentNanos());
            if (status < 200 || status >= 400) failures++;
            sendNext(connection);
        } catch (IOException e) {
            failures++;
            replace(connection, selector, open);
        }
    }

    /**
     * Replaces a broken connection, which counts as one failure. If reconnecting fails, the thread continues with fewer
     * connections.
     */
    private void replace(LoadConnection broken, Selector selector, List<LoadConnection> open) {
        open.remove(broken);
        try {
            broken.close();
            LoadConnection fresh = connect(selector);
            open.add(fresh);
            sendNext(fresh);
        } catch (IOException e) {
            failures++;
        }
    }
}
