package dev.kelpfs.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Serves all metrics of a registry in the Prometheus text format. */
public final class PrometheusHandler implements BlockingHandler {
    private static final int DEFAULT_BYTES = 16 << 10;

    private final PrometheusRegistry registry;
    private final PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();

    public PrometheusHandler(PrometheusRegistry registry) {
        this.registry = registry;
    }

    @Override
    public Response handle(Request request) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream(DEFAULT_BYTES);
        writer.write(text, registry.scrape());
        return Response.of(200)
                .header(HttpHeaderNames.CONTENT_TYPE, writer.getContentType())
                .body(text.toByteArray());
    }
}
