package dev.kelpfs.serving;

import dev.kelpfs.http.Request;
import java.util.concurrent.atomic.LongAdder;

/** Exports the number and size of the request bodies that a server is handling. Thread-safe. */
public final class InFlightUploads {
    private final LongAdder count = new LongAdder();
    private final LongAdder bytes = new LongAdder();

    /** Registers {@code in_flight_upload_count} and {@code in_flight_upload_bytes}. */
    public InFlightUploads(MetricFactory metrics) {
        metrics.gauge(
                "in_flight_upload_count", "number of uploads in flight", gauge -> gauge.call(count.doubleValue()));
        metrics.gauge(
                "in_flight_upload_bytes",
                "declared size of the uploads in flight",
                gauge -> gauge.call(bytes.doubleValue()));
    }

    /** Counts a request if it is an upload. Each call must be paired with {@link #ended}. */
    public void began(Request request) {
        add(request, 1);
    }

    public void ended(Request request) {
        add(request, -1);
    }

    private void add(Request request, int sign) {
        if (request.isRead() || request.contentLength() == 0) return;
        count.add(sign);
        bytes.add(sign * Math.max(0, request.contentLength()));
    }
}
