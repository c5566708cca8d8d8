package dev.kelpfs.s3.monitoring;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.filesystem.MemoryReads.WouldBlockException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.serving.InFlightUploads;
import dev.kelpfs.serving.MetricFactory;
import dev.kelpfs.serving.PlainCounter;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records request metrics and reports requests to the audit log and bucket access logs. Thread-safe. */
public final class Monitor {
    private static final String PREFIX = "SeaweedFS_s3_";
    /** HTTP methods that get their own metric label. All others share one label, to bound cardinality. */
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS");

    private static final String OTHER = "other";
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double FIRST_BUCKET_SECONDS = 0.001;
    private static final int BUCKETS = 18;

    private final Ticker ticker;
    private final Optional<AuditLog> log;
    private final List<Listener> listeners;
    private final Counter requests;
    private final Histogram seconds;
    /** In-flight requests, by method. */
    private final Map<String, GaugeDataPoint> inFlightGauges;

    private final InFlightUploads uploads;
    private final Counter received;
    private final Counter sent;
    private final Histogram firstByteMillis;
    private final PlainCounter uploaded;
    private final PlainCounter deleted;

    /** Registers all metrics. Only one gateway can use a given registry. */
    public Monitor(PrometheusRegistry registry, Ticker ticker, Optional<AuditLog> log, List<Listener> listeners) {
        this.ticker = ticker;
        this.log = log;
        this.listeners = List.copyOf(listeners);
        MetricFactory metrics = new MetricFactory(registry, PREFIX);
        requests = metrics.counter("request_total", "number of requests handled", "type", "code", "bucket");
        uploads = new InFlightUploads(metrics);
        received = metrics.counter("bucket_traffic_received_bytes_total", "bytes received in request bodies", "bucket");
        sent = metrics.counter(
                "bucket_traffic_sent_bytes_total", "bytes of objects in responses to downloads", "bucket");
        firstByteMillis = metrics.histogram(
                "time_to_first_byte_millisecond",
                "time until the response to a download begins",
                1,
                BUCKETS,
                "type",
                "bucket");
        uploaded = metrics.plainCounter("uploaded_objects", "number of objects uploaded");
        deleted = metrics.plainCounter("deleted_objects", "number of objects deleted");
        seconds = metrics.histogram(
                "request_seconds",
                "time from receiving the request headers to sending the response headers",
                FIRST_BUCKET_SECONDS,
                BUCKETS,
                "type",
                "bucket");
        Gauge all = Gauge.builder()
                .name(PREFIX + "in_flight_requests")
                .help("number of requests in flight")
                .withoutExemplars()
                .labelNames("type")
                .register(registry);
        inFlightGauges = Stream.concat(METHODS.stream(), Stream.of(OTHER))
                .collect(Collectors.toUnmodifiableMap(name -> name, all::labelValues));
    }

    /** Handles a request. */
    @FunctionalInterface
    public interface Handling {
        Response run() throws Exception;
    }

    /** Maps a request failure to its outcome. */
    @FunctionalInterface
    public interface OutcomeMapper {
        Outcome of(Throwable failure);
    }

    /**
     * The outcome of a request.
     *
     * @param errorCode the S3 error code; empty on success
     * @param reason a human-readable reason; empty if it is only in the response
     */
    public record Outcome(int status, String errorCode, String reason) {}

    /** Callback that is notified of every handled request. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called once a request has been handled, before its response is sent. Must not block.
         *
         * @param nanos the time elapsed so far
         */
        void handled(RequestContext exchange, Outcome outcome, long nanos);
    }

    /** Runs a request handler, then counts and logs the request. */
    public Response observe(RequestContext exchange, Handling handling, OutcomeMapper failures) throws Exception {
        long start = ticker.nanos();
        GaugeDataPoint inFlight = requireNonNull(inFlightGauges.get(method(exchange)));
        inFlight.inc();
        uploads.began(exchange.request);
        try {
            Response response = handling.run();
            long nanos = ticker.nanos() - start;
            completed(exchange, new Outcome(response.status(), exchange.rejectionCode, ""), nanos);
            countDownload(exchange, response, nanos);
            return response;
        } catch (WouldBlockException e) {
            // The request will be retried on a thread that may block.
            throw e;
        } catch (Exception e) {
            completed(exchange, failures.of(e), ticker.nanos() - start);
            throw e;
        } finally {
            inFlight.dec();
            uploads.ended(exchange.request);
        }
    }

    private static String method(RequestContext exchange) {
        String method = exchange.request.method().name();
        return METHODS.contains(method) ? method : OTHER;
    }

    private void completed(RequestContext exchange, Outcome outcome, long nanos) {
        String type = exchange.operation.map(Enum::name).orElse(method(exchange));
        // Omit the bucket on errors, since nonexistent names would make label cardinality unbounded.
        String bucket = outcome.errorCode.isEmpty() ? exchange.bucket() : "";
        requests.labelValues(type, Integer.toString(outcome.status), bucket).inc();
        seconds.labelValues(type, bucket).observe(nanos / NANOS_PER_SECOND);
        if (outcome.errorCode.isEmpty()) countObjects(exchange, bucket);
        log.ifPresent(audit -> audit.add(exchange, outcome));
        for (Listener each : listeners) each.handled(exchange, outcome, nanos);
    }

    private void countDownload(RequestContext exchange, Response response, long nanos) {
        boolean isDownload = exchange.operation.orElse(null) == S3Operation.GET_OBJECT
                && method(exchange).equals("GET");
        if (!isDownload || response.status() / 100 != 2) return;
        sent.labelValues(exchange.bucket()).inc(response.contentLength().orElse(0));
        firstByteMillis.labelValues("GET", exchange.bucket()).observe(nanos / NANOS_PER_MILLI);
    }

    private void countObjects(RequestContext exchange, String bucket) {
        Request request = exchange.request;
        if (request.contentLength() > 0) received.labelValues(bucket).inc(request.contentLength());
        switch (exchange.operation.orElse(S3Operation.GET_OBJECT)) {
            case PUT_OBJECT, COPY_OBJECT, POST_OBJECT, COMPLETE_MULTIPART_UPLOAD ->
                uploaded.increment("bucket", bucket);
            case DELETE_OBJECT -> deleted.increment("bucket", bucket);
            case DELETE_OBJECTS -> deleted.series(Labels.of("bucket", bucket)).add(exchange.deletions.size());
            default -> {}
        }
    }
}
