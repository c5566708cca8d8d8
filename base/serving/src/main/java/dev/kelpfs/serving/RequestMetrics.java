package dev.kelpfs.serving;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Counts the requests of one server by method and status, and measures their time. Fast enough for every request: the series
 * are looked up once and kept in an array. Safe for all threads.
 */
public final class RequestMetrics {
    private static final double FIRST_BUCKET_SECONDS = 0.0001;
    private static final int BUCKETS = 24;
    private static final int STATUS_CODES = 600;
    /** Status of requests whose client disconnected before the response. */
    private static final int CLIENT_LEFT = 499;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Counter requests;
    private final Histogram seconds;
    private final AtomicReferenceArray<CounterDataPoint> requestsByKindAndStatus =
            new AtomicReferenceArray<>(RequestKind.values().length * STATUS_CODES);
    private final DistributionDataPoint[] secondsByKind = new DistributionDataPoint[RequestKind.values().length];

    /** Registers {@code request_total} and {@code request_seconds}. @param prefix of their names; each can be registered once */
    public RequestMetrics(PrometheusRegistry registry, String prefix) {
        requests = Counter.builder().name(prefix + "request_total").help("completed requests").withoutExemplars()
                .labelNames("type", "code").register(registry);
        seconds = Histogram.builder().name(prefix + "request_seconds").help("request latency from receiving the headers to sending the response")
                .classicOnly().classicExponentialUpperBounds(FIRST_BUCKET_SECONDS, 2, BUCKETS)
                .withoutExemplars().labelNames("type").register(registry);
        for (RequestKind kind : RequestKind.values()) secondsByKind[kind.ordinal()] = seconds.labelValues(kind.name());
    }

    /** A series of the time metric for a step of requests. */
    public DistributionDataPoint secondsOf(String step) {
        return seconds.labelValues(step);
    }

    /** A request was answered. @param answered its status; 0 if the client disconnected before */
    public void completed(RequestKind kind, int answered, long nanos) {
        secondsByKind[kind.ordinal()].observe(nanos / NANOS_PER_SECOND);
        series(kind, answered == 0 ? CLIENT_LEFT : answered).inc();
    }

    /** Requests so far, as {@link #completed} was told. */
    public long completed() {
        long all = 0;
        for (int i = 0; i < requestsByKindAndStatus.length(); i++) {
            CounterDataPoint series = requestsByKindAndStatus.get(i);
            if (series != null) all += (long) series.get();
        }
        return all;
    }

    private CounterDataPoint series(RequestKind kind, int status) {
        if (status < 0 || status >= STATUS_CODES) return requests.labelValues(kind.name(), Integer.toString(status));
        int index = kind.ordinal() * STATUS_CODES + status;
        CounterDataPoint known = requestsByKindAndStatus.get(index);
        if (known != null) return known;
        CounterDataPoint found = requests.labelValues(kind.name(), Integer.toString(status));
        requestsByKindAndStatus.set(index, found);
        return found;
    }
}
