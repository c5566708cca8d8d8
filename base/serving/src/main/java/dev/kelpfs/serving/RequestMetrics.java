package dev.kelpfs.serving;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Records a server's request counts by method and status, and their latency. Cheap enough for every request, because
 * each series is looked up once and cached in an array. Thread-safe.
 */
public final class RequestMetrics {
    private static final double FIRST_BUCKET_SECONDS = 0.0001;
    private static final int BUCKETS = 24;
    private static final int STATUS_CODES = 600;
    /** Status recorded for requests whose client disconnected before the response. */
    private static final int CLIENT_CLOSED_REQUEST = 499;

    private static final double NANOS_PER_SECOND = 1e9;

    private final Counter requests;
    private final Histogram seconds;
    private final AtomicReferenceArray<CounterDataPoint> requestsByKindAndStatus =
            new AtomicReferenceArray<>(RequestKind.values().length * STATUS_CODES);
    private final DistributionDataPoint[] secondsByKind = new DistributionDataPoint[RequestKind.values().length];

    /**
     * Registers {@code request_total} and {@code request_seconds}.
     *
     * @param prefix the metric name prefix; each prefix can be registered only once
     */
    public RequestMetrics(PrometheusRegistry registry, String prefix) {
        MetricFactory metrics = new MetricFactory(registry, prefix);
        requests = metrics.counter("request_total", "completed requests", "type", "code");
        seconds = metrics.histogram(
                "request_seconds",
                "request latency from receiving the headers to sending the response",
                FIRST_BUCKET_SECONDS,
                BUCKETS,
                "type");
        for (RequestKind kind : RequestKind.values()) secondsByKind[kind.ordinal()] = seconds.labelValues(kind.name());
    }

    /** Returns the latency series for one stage of request processing. */
    public DistributionDataPoint secondsOf(String step) {
        return seconds.labelValues(step);
    }

    /**
     * Records a completed request.
     *
     * @param responseStatus the status sent, or 0 if the client disconnected first
     */
    public void completed(RequestKind kind, int responseStatus, long nanos) {
        secondsByKind[kind.ordinal()].observe(nanos / NANOS_PER_SECOND);
        series(kind, responseStatus == 0 ? CLIENT_CLOSED_REQUEST : responseStatus)
                .inc();
    }

    /** Returns the total number of requests recorded so far. */
    public long completed() {
        long total = 0;
        for (int i = 0; i < requestsByKindAndStatus.length(); i++) {
            CounterDataPoint series = requestsByKindAndStatus.get(i);
            if (series != null) total += (long) series.get();
        }
        return total;
    }

    private CounterDataPoint series(RequestKind kind, int status) {
        if (status < 0 || status >= STATUS_CODES) return requests.labelValues(kind.name(), Integer.toString(status));
        int index = kind.ordinal() * STATUS_CODES + status;
        CounterDataPoint cached = requestsByKindAndStatus.get(index);
        if (cached != null) return cached;
        CounterDataPoint found = requests.labelValues(kind.name(), Integer.toString(status));
        requestsByKindAndStatus.set(index, found);
        return found;
    }
}
