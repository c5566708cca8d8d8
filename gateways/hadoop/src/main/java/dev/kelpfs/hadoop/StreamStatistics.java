package dev.kelpfs.hadoop;

import java.util.concurrent.atomic.AtomicLong;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.statistics.IOStatistics;
import org.apache.hadoop.fs.statistics.StreamStatisticNames;
import org.apache.hadoop.fs.statistics.impl.IOStatisticsBinding;
import org.apache.hadoop.fs.statistics.impl.IOStatisticsStore;
import org.jspecify.annotations.Nullable;

/** Counts the bytes of one stream, both per stream and for the whole file system. Thread-safe. */
final class StreamStatistics {
    private final FileSystem.@Nullable Statistics all;
    private final IOStatisticsStore own;
    private final AtomicLong bytes;
    private final AtomicLong failures;
    private final boolean writes;

    private StreamStatistics(FileSystem.@Nullable Statistics all, String bytes, String failures, boolean writes) {
        this.all = all;
        this.own = IOStatisticsBinding.iostatisticsStore()
                .withCounters(bytes, failures)
                .build();
        this.bytes = own.getCounterReference(bytes);
        this.failures = own.getCounterReference(failures);
        this.writes = writes;
    }

    static StreamStatistics ofReads(FileSystem.@Nullable Statistics all) {
        return new StreamStatistics(
                all, StreamStatisticNames.STREAM_READ_BYTES, StreamStatisticNames.STREAM_READ_EXCEPTIONS, false);
    }

    static StreamStatistics ofWrites(FileSystem.@Nullable Statistics all) {
        return new StreamStatistics(
                all, StreamStatisticNames.STREAM_WRITE_BYTES, StreamStatisticNames.STREAM_WRITE_EXCEPTIONS, true);
    }

    /**
     * Counts transferred bytes. Call it on the application's thread, because Spark reads its task metrics from
     * thread-local counters.
     */
    void add(long count) {
        bytes.addAndGet(count);
        if (all == null) return;
        if (writes) all.incrementBytesWritten(count);
        else all.incrementBytesRead(count);
    }

    void addFailure() {
        failures.incrementAndGet();
    }

    IOStatistics own() {
        return own;
    }
}
