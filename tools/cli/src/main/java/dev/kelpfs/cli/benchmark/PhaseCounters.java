package dev.kelpfs.cli.benchmark;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counters for a running phase. Thread-safe. */
final class PhaseCounters {
    final Latencies latencies = new Latencies();
    private final AtomicLong total;
    private final LongAdder completed = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder bytes = new LongAdder();

    PhaseCounters(long requests) {
        this.total = new AtomicLong(requests);
    }

    /** Increments the planned number of requests. */
    void addPlanned() {
        total.incrementAndGet();
    }

    void completed(long nanos, long transferredBytes) {
        latencies.add(nanos);
        completed.increment();
        bytes.add(transferredBytes);
    }

    /** Counts a request whose latency is not recorded. */
    void completedUnmeasured() {
        completed.increment();
    }

    void failed() {
        failed.increment();
    }

    long total() {
        return total.get();
    }

    long completedCount() {
        return completed.sum();
    }

    long failedCount() {
        return failed.sum();
    }

    long bytes() {
        return bytes.sum();
    }
}
