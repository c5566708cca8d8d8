package dev.kelpfs.console.cluster;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.serving.RequestTotals;
import dev.kelpfs.serving.ServerEnvironment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples metrics every 10 s, and saves the history to a file every 5 minutes and on close so that it survives
 * restarts.
 */
public final class Measurements implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Measurements.class);
    private static final Duration STEP = Duration.ofSeconds(10);
    private static final int STEPS_PER_SAVE = 30;
    private static final int MAX_FILE_BYTES = 16 << 20;
    private static final double NANOS_PER_SECOND = 1e9;

    private final History history = new History();
    private final ServerEnvironment environment;
    private final Optional<Path> file;
    private final RequestStats requestStats = new RequestStats();
    private final Supplier<List<RequestTotals>> requests;
    private final Consumer<double[]> cluster;
    private final PeriodicTask task;
    /** Confined to the sampling task, as is the next field. */
    private int step;

    private long measuredNanos;

    private Measurements(
            ServerEnvironment environment,
            Optional<Path> file,
            Supplier<List<RequestTotals>> requests,
            Consumer<double[]> cluster) {
        this.environment = environment;
        this.file = file;
        this.requests = requests;
        this.cluster = cluster;
        this.task = new PeriodicTask(
                "chart metrics sampling",
                Thread.ofVirtual().name("kelp-console-history").factory(),
                environment.ticker(),
                STEP,
                this::measure);
    }

    /**
     * Starts sampling.
     *
     * @param file history file, loaded if a previous process left one; empty to not persist the history
     * @param requests supplies the request totals of all processes since their start
     * @param cluster writes the cluster-wide metrics into a row
     */
    public static Measurements start(
            ServerEnvironment environment,
            Optional<Path> file,
            Supplier<List<RequestTotals>> requests,
            Consumer<double[]> cluster) {
        Measurements created = new Measurements(environment, file, requests, cluster);
        file.ifPresent(created::read);
        created.task.startImmediately();
        return created;
    }

    public History history() {
        return history;
    }

    private void measure() {
        double[] row = new double[ChartMetric.values().length];
        Arrays.fill(row, Double.NaN);
        List<RequestTotals> totals = requests.get();
        double seconds = environment.ticker().since(measuredNanos).toNanos() / NANOS_PER_SECOND;
        measuredNanos = environment.ticker().nanos();
        requestStats.measure(totals, seconds, row);
        // The first totals only serve as the baseline.
        if (step++ == 0) return;
        cluster.accept(row);
        history.add(environment.clock().instant().getEpochSecond(), row);
        if (step % STEPS_PER_SAVE == 0) file.ifPresent(this::write);
    }

    private void read(Path path) {
        Disk disk = environment.disk();
        if (!disk.exists(path)) return;
        try {
            history.read(disk.read(path, MAX_FILE_BYTES).array());
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("resetting the console's chart history because {} cannot be read: {}", path, e.getMessage());
        }
    }

    private void write(Path path) {
        Disk disk = environment.disk();
        Path next = path.resolveSibling(path.getFileName() + ".new");
        try {
            disk.createDirectories(requireNonNull(path.toAbsolutePath().getParent()));
            disk.delete(next);
            try (DiskFile created = disk.open(next, Disk.Open.CREATE_NEW)) {
                created.write(ByteBuffer.wrap(history.bytes()), 0);
            }
            disk.rename(next, path);
        } catch (IOException e) {
            LOG.warn("cannot write the console's chart history: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        task.close();
        file.ifPresent(this::write);
    }
}
