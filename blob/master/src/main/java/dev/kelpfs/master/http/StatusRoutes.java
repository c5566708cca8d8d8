package dev.kelpfs.master.http;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.function.Supplier;

/** The health and status routes of a master. */
final class StatusRoutes {
    /** The favicon, a kelp leaf. */
    private static final String ICON =
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 16 16\"><path fill=\"#2a6b4f\""
                    + " d=\"M8 16C3 12 3 8 8 0c5 8 5 12 0 16z\"/></svg>";

    private StatusRoutes() {}

    /** Starts the routes with those that leaders and followers serve alike. */
    static Routes.Builder builder(LeadershipStatus leadership, Supplier<String> waitsFor) {
        EventLoopHandler ready =
                exchange -> exchange.respond(Response.of(leadership.leader().isPresent() ? 200 : 503));
        EventLoopHandler readOnly =
                exchange -> exchange.respond(Response.of(405).header(HttpHeaderNames.ALLOW, "GET, HEAD"));
        return Routes.builder()
                .get("/healthz", exchange -> exchange.respond(Response.of(200)))
                .get("/readyz", ready)
                .get(
                        "/cluster/status",
                        exchange -> exchange.respond(MasterParameters.of(exchange.request())
                                .json(200, ClusterStatusJson.of(leadership, waitsFor.get()))))
                .any("/cluster/status", readOnly)
                .get("/cluster/healthz", ready)
                .any("/cluster/healthz", readOnly)
                .get(
                        "/favicon.ico",
                        exchange -> exchange.respond(Response.of(200)
                                .header(HttpHeaderNames.CONTENT_TYPE, "image/svg+xml")
                                .body(ICON)));
    }
}
