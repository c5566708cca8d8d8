package dev.kelpfs.benchmarks.load;

import java.io.IOException;
import java.time.Duration;

/** Runs a workload against a server. */
public interface LoadGenerator {
    /** Returns the name and version, for the table header. */
    String describe();

    /**
     * Runs the workload for the given duration.
     *
     * @param connections number of keep-alive connections, each with one request in flight
     * @throws IOException if the server is unreachable or the generator itself fails; failed requests are only counted
     */
    LoadResult run(Workload workload, int connections, Duration duration) throws IOException, InterruptedException;
}
