package dev.kelpfs.benchmarks.stores;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;

/** Closed-loop load on a database: many concurrent clients, each of which waits for a response before its next call. */
record StoreLoad(int clients, Duration duration, Ticker ticker) {
    /** One call by one client. */
    interface Call {
        /**
         * Performs the call.
         *
         * @param number sequence number, which increases with each call by this client
         */
        void run(int client, int number) throws Exception;
    }

    /**
     * Runs the load.
     *
     * @param next each client's next sequence number; advanced in place
     * @return calls per second
     */
    double run(int[] next, Call call) throws Exception {
        LongAdder calls = new LongAdder();
        long start = ticker.nanos();
        // Use virtual threads, as a filer does for its requests.
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                int client = i;
                running.add(threads.submit(() -> {
                    while (ticker.since(start).compareTo(duration) < 0) {
                        call.run(client, next[client]++);
                        calls.increment();
                    }
                    return null;
                }));
            }
            for (Future<?> each : running) each.get();
        }
        return calls.sum() / (ticker.since(start).toNanos() / 1e9);
    }
}
