package dev.kelpfs.volume.status;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.storage.Store;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Status and health check routes. Health does not depend on the master: a server without a master is healthy, while a
 * server that is stopping or has deregistered is not.
 *
 * @param rejection why another cluster's leader is rejected, or empty if none is
 * @param page whether the status page is enabled
 * @param disabledPageHandler handles the page's path when the page is disabled
 */
public record StatusRoutes(
        Store store,
        Supplier<Optional<ServerAddress>> master,
        Supplier<String> rejection,
        BooleanSupplier leaving,
        BooleanSupplier page,
        EventLoopHandler disabledPageHandler) {
    private static final String STATUS = "/status";
    private static final String HEALTH = "/healthz";
    private static final String READINESS = "/readyz";
    private static final String PAGE = "/ui/index.html";

    /** Returns the paths of these routes. */
    public static Set<String> paths() {
        return Set.of(STATUS, HEALTH, READINESS, PAGE);
    }

    public void addTo(Routes.Builder routes) {
        routes.any(STATUS, EventLoopHandler.blocking(request -> {
            String json = StatusJson.of(store.report(), rejection.get());
            boolean pretty = !request.parameter("pretty").orElse("").isEmpty();
            return Response.json(200, pretty ? JsonText.indented(json) : json);
        }));
        EventLoopHandler health = exchange -> exchange.respond(Response.of(leaving.getAsBoolean() ? 503 : 200));
        routes.any(HEALTH, health).any(READINESS, exchange -> {
            boolean needsMaster =
                    exchange.request().parameter("master").orElse("").equals("true");
            if (needsMaster && master.get().isEmpty()) exchange.respond(Response.of(503));
            else health.handle(exchange);
        });
        EventLoopHandler pageHandler = EventLoopHandler.blocking(request -> StatusPage.of(
                store.report(), master.get().map(ServerAddress::toString).orElse(""), rejection.get()));
        routes.get(PAGE, exchange -> (page.getAsBoolean() ? pageHandler : disabledPageHandler).handle(exchange));
    }
}
