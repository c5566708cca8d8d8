package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.Endpoint;
import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workload;
import dev.kelpfs.benchmarks.runner.WrkLoad;
import dev.kelpfs.benchmarks.runner.WrkLoad.LoadResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Sends small requests at full speed, and records their rate, CPU time and latency. */
final class Loads {
    /** The rate that the lists of unused ids and names are sized for. A faster server overwrites files. */
    private static final int MAX_WRITES_PER_SECOND = 120_000;

    private final Duration duration;
    private final int connections;

    Loads(Options options) {
        duration = Duration.ofSeconds(options.number("seconds", 4, 1, 600));
        connections = options.number("connections", 64, 1, 5_000);
    }

    Duration duration() {
        return duration;
    }

    /** Returns how many unused targets a measurement of writes needs. */
    int freshTargets() {
        return (int) (MAX_WRITES_PER_SECOND * duration.toSeconds());
    }

    /** Runs a workload without recording it. */
    LoadResult send(Workload workload) throws IOException, InterruptedException {
        return WrkLoad.run(workload, connections, duration);
    }

    /** Measures reads of random lines of {@code targets}, and returns the rate. */
    Figure reads(Run run, String name, Endpoint server, Path targets) throws IOException, InterruptedException {
        return measure(run, name, Workload.get(server.address(), targets), server);
    }

    /** Measures one write to each line of {@code targets}, and returns the rate. */
    Figure writes(Run run, String name, Endpoint server, String method, Path targets, byte[] body)
            throws IOException, InterruptedException {
        return measure(run, name, Workload.write(server.address(), method, targets, HttpFiles.BINARY, body), server);
    }

    /** Measures a workload, including the CPU time of the given servers, and returns the rate. */
    Figure measure(Run run, String name, Workload workload, Endpoint... servers)
            throws IOException, InterruptedException {
        BackedMemory.preTouch(2L * freshTargets() * workload.body().length);
        double cpuSeconds = 0;
        for (Endpoint server : servers) cpuSeconds -= server.cpuSeconds();
        LoadResult result = send(workload);
        for (Endpoint server : servers) cpuSeconds += server.cpuSeconds();
        Figure rate = run.record(name, Unit.PER_SECOND, result.perSecond()).addFailures(result.failures());
        if (servers.length > 0)
            run.record(name + ", CPU time", Unit.MICROSECONDS, 1e6 * cpuSeconds / Math.max(1, result.requests()));
        run.record(name + ", p50", Unit.MILLISECONDS, result.p50Nanos() / 1e6);
        run.record(name + ", p99", Unit.MILLISECONDS, result.p99Nanos() / 1e6);
        return rate;
    }
}
