package dev.kelpfs.benchmarks.load;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * An open-loop client that reads at a fixed rate and records latencies. To avoid coordinated omission, latency is
 * measured from a request's scheduled time, so a server pause counts against every request scheduled during it. Runs
 * until {@link #stop} is called.
 */
public final class SteadyReads {
    /**
     * Number of connections. Several are needed to cover multiple server threads, because each connection is served by
     * only one.
     */
    private static final int CONNECTIONS = 4;

    private static final int BUFFER_BYTES = 16 * 1024;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);
    private static final long SLOW_NANOS = 50_000_000;
    private static final int MAX_PRINTED = 20;

    private final Workload workload;
    private final long intervalNanos;
    private final Ticker ticker;
    private final FutureTask<Result> work = new FutureTask<>(this::read);
    private volatile boolean stopped;

    private SteadyReads(Workload workload, int perSecond, Ticker ticker) {
        this.workload = workload;
        this.intervalNanos = Duration.ofSeconds(1).toNanos() / perSecond;
        this.ticker = ticker;
    }

    /**
     * Results observed by the client.
     *
     * @param failures number of non-2xx responses
     * @param maxNanos the highest latency
     * @param clientDelayNanos the client's worst scheduling delay; up to this much of {@code maxNanos} may be caused by
     *     the client rather than the server
     */
    public record Result(
            long reads, long failures, long p50Nanos, long p99Nanos, long maxNanos, long clientDelayNanos) {}

    /** Starts the client thread. */
    public static SteadyReads start(Workload workload, int perSecond, Ticker ticker) {
        SteadyReads reads = new SteadyReads(workload, perSecond, ticker);
        Thread.ofPlatform().name("steady-reads").daemon().start(reads.work);
        return reads;
    }

    /**
     * Stops the client.
     *
     * @throws IOException if the server closed a connection or did not respond for a minute
     */
    public Result stop() throws IOException, InterruptedException {
        stopped = true;
        try {
            return work.get();
        } catch (ExecutionException e) {
            throw new IOException("steady reads aborted: " + e.getCause(), e.getCause());
        }
    }

    private Result read() throws IOException, InterruptedException {
        Supplier<byte[]> targets = Targets.read(workload).of(0, 1);
        byte[] head = workload.head().getBytes(StandardCharsets.US_ASCII);
        byte[] tail = workload.tail().getBytes(StandardCharsets.US_ASCII);
        byte[] response = new byte[BUFFER_BYTES];
        Histogram latencies = new Histogram(2);
        long failures = 0;
        long max = 0;
        long clientDelay = 0;
        int printed = 0;
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS; i++) sockets.add(connect());
            ResponseParser parser = new ResponseParser();
            long start = ticker.nanos();
            long due = start;
            for (int i = 0; !stopped; i++, due += intervalNanos) {
                long from = due;
                if (due > ticker.nanos()) {
                    ticker.sleep(Duration.ofNanos(due - ticker.nanos()));
                    from = ticker.nanos();
                    clientDelay = Math.max(clientDelay, from - due);
                }
                Socket socket = sockets.get(i % CONNECTIONS);
                byte[] target = targets.get();
                ByteBuffer request = ByteBuffer.allocate(head.length + target.length + tail.length)
                        .put(head)
                        .put(target)
                        .put(tail);
                socket.getOutputStream().write(request.array());
                int status = 0;
                while (status == 0) {
                    int got = socket.getInputStream().read(response);
                    if (got < 0) throw new IOException("the server closed a keep-alive connection");
                    status = parser.accept(ByteBuffer.wrap(response, 0, got));
                }
                long waited = ticker.nanos() - from;
                latencies.recordValue(waited);
                if (status / 100 != 2) failures++;
                if (waited > SLOW_NANOS && waited > max && printed++ < MAX_PRINTED) {
                    System.out.printf(
                            Locale.ROOT, "  slow read: %.0f ms at t=%.1f s%n", waited / 1e6, (from - start) / 1e9);
                }
                max = Math.max(max, waited);
            }
        } finally {
            for (Socket socket : sockets) socket.close();
        }
        return new Result(
                latencies.getTotalCount(),
                failures,
                latencies.getValueAtPercentile(50),
                latencies.getValueAtPercentile(99),
                max,
                clientDelay);
    }

    private Socket connect() throws IOException {
        Socket socket =
                new Socket(workload.address().getAddress(), workload.address().getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) RESPONSE_TIMEOUT.toMillis());
        return socket;
    }
}
