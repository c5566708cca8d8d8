package dev.kelpfs.s3;

import dev.kelpfs.core.tls.Tls;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.ExchangeObserver;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.HttpTimeouts;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.RequestIds;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.s3.limit.RequestLimits;
import dev.kelpfs.s3.monitoring.AccessLogs;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.serving.CertificateRefresh;
import dev.kelpfs.serving.ServerBuilder;
import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Opens the ports of a gateway: HTTP, HTTPS and the Iceberg catalog. Stateless. */
final class S3Listeners {
    private S3Listeners() {}

    static boolean isSecure(ServerBuilder server, Request request, Optional<S3Config.Https> https) {
        return BucketHosts.forwarded(request, "x-forwarded-proto")
                .map("https"::equalsIgnoreCase)
                .orElseGet(() -> https.filter(own -> own.port() == 0
                                || CatalogListener.received(server, request)
                                || own.port() == request.localAddress().getPort())
                        .isPresent());
    }

    static void listen(
            ServerBuilder server, S3Config config, BlockingHandler catalog, RequestObserver observer, Routes routes)
            throws IOException {
        Optional<S3Config.Https> https = config.get(S3Config.HTTPS);
        HttpTimeouts timeouts = HttpTimeouts.defaults().withIdle(config.get(S3Config.IDLE_TIMEOUT));
        UnaryOperator<HttpServerOptions> observed =
                options -> options.withTimeouts(timeouts).withObserver(observer);
        UnaryOperator<HttpServerOptions> common = options -> observed.apply(options)
                .withErrors(new S3Errors(server.requestIds(), config.get(S3Config.HOSTS)))
                // Allow all origins: mutations require a signature, so they are not vulnerable to CSRF.
                .withAllowedOrigins(origin -> true);
        if (https.isEmpty()) {
            server.http(routes, common);
            CatalogListener.open(server, config, catalog, observed);
        } else {
            Optional<Tls> tls = server.addComponent(CertificateRefresh.start(
                            https.get().settings(), "s3", server.environment().ticker()))
                    .server();
            UnaryOperator<HttpServerOptions> secure =
                    options -> common.apply(options).withTls(tls);
            if (https.get().port() != 0) server.http("https", https.get().port(), routes, secure);
            server.http(routes, https.get().port() == 0 ? secure : common);
            CatalogListener.open(
                    server, config, catalog, options -> observed.apply(options).withTls(tls));
        }
        server.listen();
    }

    /** Adds a request ID to responses that lack one, and finishes per-request accounting. */
    record RequestObserver(RequestIds ids, RequestLimits limits, AccessLogs accessLogs) implements ExchangeObserver {
        @Override
        public void responding(Request request, Response response) {
            if (response.header(S3Gateway.REQUEST_ID).isEmpty()) response.header(S3Gateway.REQUEST_ID, ids.next());
            accessLogs.responding(request, response);
        }

        @Override
        public void completed(Request request, int status, long nanos) {
            limits.leave(request);
            accessLogs.completed(request, nanos);
        }
    }
}
