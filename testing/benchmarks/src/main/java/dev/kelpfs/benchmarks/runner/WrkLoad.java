package dev.kelpfs.benchmarks.runner;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates load with {@code wrk}. Being written in C, it competes least for CPU with a
 * server on the same machine.
 */
public final class WrkLoad {
    private static final int THREADS = 2;
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final Pattern RESULT = Pattern.compile("(?m)^kelp-load (\\d+) (\\d+) (\\d+) (\\d+) (\\d+)$");

    private WrkLoad() {}

    /** Sends the workload for the given time. The script and its input are written next to the file of targets. */
    public static LoadResult run(Workload workload, int connections, Duration duration)
            throws IOException, InterruptedException {
        int threads = Math.min(THREADS, connections);
        Path script = workload.targets().resolveSibling("load.lua");
        try (InputStream in = WrkLoad.class.getResourceAsStream("load.lua")) {
            Files.write(script, Objects.requireNonNull(in).readAllBytes());
        }
        Path rest = script.resolveSibling("rest-of-request");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(workload.tail().getBytes(StandardCharsets.US_ASCII));
        bytes.writeBytes(workload.body());
        Files.write(rest, bytes.toByteArray());
        String url = "http://" + workload.address().getHostString() + ":"
                + workload.address().getPort() + "/";
        List<String> command = List.of(
                "wrk",
                "-t" + threads,
                "-c" + connections,
                "-d" + Math.max(1, duration.toSeconds()) + "s",
                "-s",
                script.toString(),
                url,
                "--",
                workload.method(),
                workload.targets().toString(),
                workload.order().name().toLowerCase(Locale.ROOT),
                rest.toString(),
                Integer.toString(threads));
        return parse(call(command, duration.plus(GRACE)));
    }

    static LoadResult parse(String output) throws IOException {
        Matcher result = RESULT.matcher(output);
        if (!result.find()) throw new IOException("no kelp-load line in wrk output: " + output);
        return new LoadResult(
                Long.parseLong(result.group(1)),
                Long.parseLong(result.group(2)),
                Duration.of(Long.parseLong(result.group(3)), ChronoUnit.MICROS),
                TimeUnit.MICROSECONDS.toNanos(Long.parseLong(result.group(4))),
                TimeUnit.MICROSECONDS.toNanos(Long.parseLong(result.group(5))));
    }

    private static String call(List<String> command, Duration timeout) throws IOException, InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new IOException("this benchmark requires wrk (apt-get install wrk)", e);
        }
        try {
            // The output is only a few lines, so it cannot fill the pipe while we wait.
            if (!process.waitFor(timeout))
                throw new IOException("wrk did not exit within " + timeout.toSeconds() + " s");
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.exitValue() != 0)
                throw new IOException("wrk exited with code " + process.exitValue() + ": " + output);
            return output;
        } finally {
            process.destroyForcibly();
        }
    }

    /**
     * The result of a load run.
     *
     * @param requests number of responses
     * @param failures number of responses other than 2xx and 3xx, plus broken connections and timeouts
     * @param elapsed time from the first request to the last response
     * @param p50Nanos median latency
     * @param p99Nanos 99th percentile latency
     */
    public record LoadResult(long requests, long failures, Duration elapsed, long p50Nanos, long p99Nanos) {
        public LoadResult {
            if (requests < 0 || failures < 0) throw new IllegalArgumentException("counts must not be negative");
        }

        /** Returns the number of responses per second. */
        public double perSecond() {
            return requests / (elapsed.toNanos() / 1e9);
        }
    }
}
