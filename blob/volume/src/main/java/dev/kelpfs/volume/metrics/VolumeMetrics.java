package dev.kelpfs.volume.metrics;

import dev.kelpfs.serving.MetricFactory;
import dev.kelpfs.serving.PlainCounter;
import dev.kelpfs.serving.RequestKind;
import dev.kelpfs.serving.RequestMetrics;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** The metrics of one volume server. Thread-safe. */
public final class VolumeMetrics {
    private static final String PREFIX = "SeaweedFS_volumeServer_";
    private static final double FIRST_BUCKET_SECONDS = 0.0001;
    private static final int BUCKETS = 24;
    private static final double NANOS_PER_SECOND = 1e9;

    private final MetricFactory metrics;
    private final RequestMetrics requests;
    private final DistributionDataPoint localWriteSeconds;
    private final Counter events;
    private final PlainCounter disconnections;
    private final LongAdder readFailures;
    private final LongAdder invalidNeedles;
    private final LongAdder writeFailures;
    private final DistributionDataPoint replicatedWriteSeconds;
    private final ReplicationMetrics replication;
    private final VacuumMetrics vacuums;

    /** Registers all metrics. A registry can hold only one volume server's metrics. */
    public VolumeMetrics(PrometheusRegistry registry) {
        metrics = new MetricFactory(registry, PREFIX);
        requests = new RequestMetrics(registry, PREFIX);
        replicatedWriteSeconds = requests.secondsOf("writeToReplicas");
        replication = new ReplicationMetrics(this);
        vacuums = new VacuumMetrics(this);
        localWriteSeconds = requests.secondsOf("writeToLocalDisk");
        events = counter("handler_total", "request handler events", "type");
        disconnections = metrics.plainCounter("master_disconnections", "disconnections from a master");
        readFailures = metrics.plainCounter("file_read_failures", "failed reads, excluding missing files")
                .series(Labels.EMPTY);
        invalidNeedles = metrics.plainCounter("file_read_invalid_needles", "records with corrupt content")
                .series(Labels.EMPTY);
        writeFailures =
                metrics.plainCounter("file_write_failures", "failed writes").series(Labels.EMPTY);
    }

    /** Registers a counter, appending {@code _total} to its name if missing. */
    Counter counter(String name, String help, String... labels) {
        return metrics.counter(name, help, labels);
    }

    PlainCounter plainCounter(String name, String help) {
        return metrics.plainCounter(name, help);
    }

    Histogram histogram(String name, String help, String... labels) {
        return metrics.histogram(name, help, FIRST_BUCKET_SECONDS, BUCKETS, labels);
    }

    Histogram histogram(String name, String help, double[] upperBounds) {
        return Histogram.builder()
                .name(PREFIX + name)
                .help(help)
                .classicOnly()
                .classicUpperBounds(upperBounds)
                .withoutExemplars()
                .register(metrics.registry());
    }

    /** Registers a gauge that is computed on every scrape. */
    public void gauge(String name, String help, Consumer<GaugeWithCallback.Callback> values, String... labels) {
        metrics.gauge(name, help, values, labels);
    }

    /** Records a finished request. The status is 0 if the client disconnected before the response. */
    public void finished(RequestKind kind, int status, long nanos) {
        requests.completed(kind, status, nanos);
    }

    /** Returns the number of finished requests, including those whose client disconnected early. */
    public long finished() {
        return requests.completed();
    }

    public void localWrite(long nanos) {
        localWriteSeconds.observe(nanos / NANOS_PER_SECOND);
    }

    /** Records the time taken for all other replicas to store a write. */
    public void replicatedWrite(long nanos) {
        replicatedWriteSeconds.observe(nanos / NANOS_PER_SECOND);
    }

    /** Records a write that failed on at least one other replica. */
    public void replicationFailed() {
        writeFailures.increment();
        events.labelValues("errorWriteToReplicas").inc();
    }

    /**
     * Records a read of a volume on another server. The events are {@code readProxyRequest},
     * {@code readRedirectRequest} and their outcomes.
     */
    public void remoteRead(String event) {
        events.labelValues(event).inc();
    }

    public ReplicationMetrics replication() {
        return replication;
    }

    public VacuumMetrics vacuums() {
        return vacuums;
    }

    public void fileNotFound() {
        events.labelValues("errorGetNotFound").inc();
    }

    public void readFailed() {
        readFailures.increment();
        events.labelValues("errorGetInternal").inc();
    }

    public void corruptRecord() {
        invalidNeedles.increment();
        events.labelValues("errorCRC").inc();
    }

    public void writeFailed() {
        writeFailures.increment();
        events.labelValues("errorWriteToLocalDisk").inc();
    }

    public void uploadThrottled() {
        events.labelValues("uploadLimitCondition").inc();
    }

    public void downloadThrottled() {
        events.labelValues("downloadLimitCondition").inc();
    }

    public void masterLost(String address) {
        disconnections.increment("address", address);
    }
}
