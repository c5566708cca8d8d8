package dev.kelpfs.iceberg.rest;

import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.access.Caller;
import dev.kelpfs.iceberg.access.Callers;
import dev.kelpfs.iceberg.access.TableAccess;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.iceberg.access.VendedCredentials;
import dev.kelpfs.iceberg.rest.RestCall.Handler;
import dev.kelpfs.iceberg.route.Admission;
import dev.kelpfs.iceberg.route.Failure;
import dev.kelpfs.iceberg.route.Failure.ErrorType;
import dev.kelpfs.iceberg.route.Router;
import dev.kelpfs.iceberg.table.Tables;
import dev.kelpfs.iceberg.table.Views;
import dev.kelpfs.s3.monitoring.RequestContext;
import dev.kelpfs.s3.table.TableContext;
import dev.kelpfs.tables.CatalogEntry;
import dev.kelpfs.tables.TableArn;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.tables.TableKind;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves the Iceberg REST protocol. A warehouse is a table bucket, whose name is also the prefix of its paths. Thread-safe.
 *
 * <p>Source: https://iceberg.apache.org/rest-catalog-spec/.
 */
public final class RestCatalog {
    private static final String PREFIX = "/v1/{prefix}/";

    private final Admission admission;
    private final Callers callers;
    private final TableAccess access;
    private final String defaultBucket;
    private final Router<Route> router = new Router<>();
    private final List<String> endpoints;

    /** A handler and its name in logs. */
    private record Route(String name, Handler handler) {}

    public RestCatalog(TableContext context, Callers callers, TableAccess access, Tables tables, Views views) {
        this.admission = new Admission(context);
        this.callers = callers;
        this.access = access;
        this.defaultBucket = context.settings().defaultBucket();
        Map<String, Handler> routes = new LinkedHashMap<>();
        BiConsumer<String, Handler> add = (route, handler) -> routes.put(route.replace(" ", " " + PREFIX), handler);
        new NamespaceRoutes(context.catalog()).addTo(add);
        new TableRoutes(tables, new VendedCredentials(context)).addTo(add);
        new ViewRoutes(views).addTo(add);
        for (TableKind kind : TableKind.values()) new NameRoutes(context.catalog(), tables, kind).addTo(add);
        routes.forEach((route, handler) -> router.add(route, named(route, handler)));
        routes.forEach((route, handler) -> router.add(route.replace(PREFIX, "/v1/"), named(route, handler)));
        router.add("GET /v1/config", new Route("iceberg:GET config", this::config));
        this.endpoints = List.copyOf(routes.keySet());
    }

    private static Route named(String route, Handler handler) {
        return new Route("iceberg:" + route.replace(PREFIX, ""), handler);
    }

    public Response handle(RequestContext exchange) {
        try {
            return admission.withBody(exchange.request(), body -> handle(exchange, body));
        } catch (Exception e) {
            Failure failure = Failure.of(exchange.request(), e);
            ErrorType error = errorType(exchange.request(), failure);
            exchange.rejected(error.name());
            Response response = error(error.status(), error.name(), failure.message());
            // Clients repeat a change only if the response has this header.
            if (failure.reason().equals(Optional.of(Reason.THROTTLED))) response.header("Retry-After", "1");
            return error.status() == 401 ? response.header("WWW-Authenticate", "Bearer") : response;
        }
    }

    private Response handle(RequestContext exchange, byte[] body) throws IOException {
        Request request = exchange.request();
        if (request.method().equals(HttpMethod.POST) && request.rawPath().equals("/v1/oauth/tokens"))
            return callers.issueToken(exchange, body);
        Caller caller = callers.authenticate(request, body);
        Router.Match<Route> route = router.find(request)
                .orElseThrow(() ->
                        Reason.UNSUPPORTED.failure(request.method() + " " + request.rawPath() + " is not supported"));
        exchange.call(route.handler().name(), Optional.of(caller.identity()));
        String warehouse = Optional.ofNullable(route.variables().get("prefix"))
                .or(() -> request.parameter("warehouse").filter(name -> !name.isEmpty()))
                .orElse(defaultBucket);
        CatalogEntry bucket = admission.enter(exchange, TableArn.bucketOf(warehouse));
        return route.handler()
                .handler()
                .handle(new RestCall(request, body, route.variables(), access.in(caller, bucket)));
    }

    private Response config(RestCall call) {
        call.access().require(TableAction.GET_TABLE_BUCKET);
        ObjectNode config = RestCall.object();
        config.putObject("defaults");
        config.putObject("overrides").put("prefix", call.access().bucket());
        // Without this list, clients assume that there are neither views nor commits of several tables.
        return RestCall.ok(config.set("endpoints", RestCall.array(endpoints)));
    }

    private static ErrorType errorType(Request request, Failure failure) {
        if (failure.reason().isEmpty()) {
            boolean isRead = request.isRead();
            return failure.isTransient()
                    ? new ErrorType(503, isRead ? "ServiceUnavailableException" : "CommitStateUnknownException")
                    : new ErrorType(500, isRead ? "ServiceFailureException" : "CommitStateUnknownException");
        }
        return switch (failure.reason().get()) {
            case INVALID -> new ErrorType(400, "BadRequestException");
            case UNAUTHENTICATED -> new ErrorType(401, "NotAuthorizedException");
            case FORBIDDEN -> new ErrorType(403, "ForbiddenException");
            case NO_BUCKET -> new ErrorType(404, "NoSuchWarehouseException");
            case NO_NAMESPACE -> new ErrorType(404, "NoSuchNamespaceException");
            case NO_TABLE -> new ErrorType(404, "NoSuchTableException");
            case NO_VIEW -> new ErrorType(404, "NoSuchViewException");
            case NOT_FOUND -> new ErrorType(404, "NotFoundException");
            case UNSUPPORTED -> new ErrorType(406, "UnsupportedOperationException");
            case ALREADY_EXISTS -> new ErrorType(409, "AlreadyExistsException");
            case NOT_EMPTY -> new ErrorType(409, "NamespaceNotEmptyException");
            case CONFLICT -> new ErrorType(409, "CommitFailedException");
            case THROTTLED -> new ErrorType(503, "SlowDownException");
        };
    }

    static Response error(int status, String type, String message) {
        ObjectNode body = RestCall.object();
        body.putObject("error").put("message", message).put("type", type).put("code", status);
        return Response.json(status, body.toString());
    }
}
