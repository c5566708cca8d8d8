package dev.kelpfs.s3;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.s3.table.TableGateway;
import dev.kelpfs.serving.ServerBuilder;
import dev.kelpfs.tables.TableCatalog;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Opens the port of the Iceberg REST catalog, and schedules the maintenance of tables. Stateless. */
final class CatalogListener {
    /** The port's name for {@link dev.kelpfs.serving.Server#port}. */
    static final String PORT = "Iceberg catalog";

    private static final Duration MAX_CHECK_INTERVAL = Duration.ofMinutes(10);

    private CatalogListener() {}

    /**
     * Adds the catalog's port to a gateway that is not listening yet.
     *
     * @param options what the port shares with that of the S3 API
     */
    static void open(
            ServerBuilder server, S3Config config, BlockingHandler catalog, UnaryOperator<HttpServerOptions> options) {
        if (config.get(S3Config.CATALOG_PORT).isEmpty()) return;
        S3Config.CatalogPort port = config.get(S3Config.CATALOG_PORT).get();
        Routes routes = Routes.builder()
                .fallback(exchange -> {
                    config.get(S3Config.PROXIES).clean(exchange.request());
                    exchange.offload(catalog);
                })
                .build();

        if (port.isRequired()) server.http(PORT, port.port(), routes, options);
        else server.httpIfFree(PORT, port.port(), routes, options);
    }

    /** Adds the catalog's port, if it is bound, to the response to HeadBucket. */
    static Response announce(ServerBuilder server, Response response) {
        return server.hasPort(PORT)
                ? response.header(TableCatalog.PORT_HEADER, Integer.toString(server.port(PORT)))
                : response;
    }

    /** Returns whether a request arrived on the catalog's port of a gateway that is listening. */
    static boolean received(ServerBuilder server, Request request) {
        return server.hasPort(PORT)
                && server.port(PORT) == request.localAddress().getPort();
    }

    /** Returns the URL of the S3 API for the client that sent a request to the catalog. */
    static String s3Endpoint(ServerBuilder server, S3Config config, Request request) {
        if (!config.get(S3Config.EXTERNAL_URL).isEmpty()) return config.get(S3Config.EXTERNAL_URL);
        Optional<S3Config.Https> https = config.get(S3Config.HTTPS);
        boolean hasTls = https.isPresent() || server.environment().tls().http().isPresent();
        int port = https.map(S3Config.Https::port)
                .filter(own -> own != 0)
                .orElse(server.address().httpPort());
        String host = request.header("host").orElse(config.server().ip()).replaceFirst(":[0-9]+$", "");
        return (hasTls ? "https://" : "http://") + host + ":" + port;
    }

    static void startMaintenance(ServerBuilder server, S3Config config, TableGateway tables) {
        Duration interval = config.get(S3Config.CATALOG).maintenanceInterval();
        if (interval.isZero()) return;
        server.addComponent(new PeriodicTask(
                        "maintaining tables",
                        Thread.ofVirtual().name("kelp-s3-tables").factory(),
                        server.environment().ticker(),
                        interval.compareTo(MAX_CHECK_INTERVAL) < 0 ? interval : MAX_CHECK_INTERVAL,
                        tables::maintain)
                .start());
    }
}
