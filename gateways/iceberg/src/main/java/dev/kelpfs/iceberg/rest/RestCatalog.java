package dev.kelpfs.iceberg.rest;

import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.access.Caller;
import dev.kelpfs.iceberg.access.Callers;
import dev.kelpfs.iceberg.access.TableAccess;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.iceberg.access.VendedCredentials;
import dev.kelpfs.iceberg.rest.RestCall.Handler;
import dev.kelpfs.iceberg.route.Failure;
import dev.kelpfs.iceberg.route.RequestBody;
import dev.kelpfs.iceberg.route.Router;
import dev.kelpfs.iceberg.table.Tables;
import dev.kelpfs.iceberg.table.Views;
import dev.kelpfs.s3.table.TableContext;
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

    private final Callers callers;
    private final TableAccess access;
    private final String defaultBucket;
    private final Router<Handler> router = new Router<>();
    private final List<String> endpoints;

    public RestCatalog(TableContext context, Callers callers, TableAccess access, Tables tables, Views views) {
        this.callers = callers;
        this.access = access;
        this.defaultBucket = context.settings().defaultBucket();
        Map<String, Handler> routes = new LinkedHashMap<>();
        BiConsumer<String, Handler> add = (route, handler) -> routes.put(route.replace(" ", " " + PREFIX), handler);
        new NamespaceRoutes(context.catalog()).addTo(add);
        new TableRoutes(tables, new VendedCredentials(context)).addTo(add);
        new ViewRoutes(views).addTo(add);
        for (TableKind kind : TableKind.values()) new NameRoutes(context.catalog(), tables, kind).addTo(add);
        routes.forEach(router::add);
        routes.forEach((route, handler) -> router.add(route.replace(PREFIX, "/v1/"), handler));
        router.add("GET /v1/config", this::config);
        this.endpoints = List.copyOf(routes.keySet());
    }

    public Response handle(Request request) {
        try (RequestBody held = new RequestBody()) {
            byte[] body = held.read(new BodyInputStream(request.body()));
            if (request.method().equals(HttpMethod.POST) && request.rawPath().equals("/v1/oauth/tokens"))
                return callers.issueToken(request, body);
            Caller caller = callers.authenticate(request, body);
            Router.Match<Handler> route = router.find(request)
                    .orElseThrow(() -> Reason.UNSUPPORTED.failure(
                            request.method() + " " + request.rawPath() + " is not supported"));
            String warehouse = Optional.ofNullable(route.variables().get("prefix"))
                    .or(() -> request.parameter("warehouse").filter(name -> !name.isEmpty()))
                    .orElse(defaultBucket);
            return route.handler()
                    .handle(new RestCall(
                            request, body, route.variables(), access.in(caller, TableArn.bucketOf(warehouse))));
        } catch (IOException | RuntimeException e) {
            return error(request, Failure.of(request, e));
        }
    }

    private Response config(RestCall call) {
        call.access().require(TableAction.GET_TABLE_BUCKET);
        ObjectNode config = RestCall.object();
        config.putObject("defaults");
        config.putObject("overrides").put("prefix", call.access().bucket());
        // Without this list, clients assume that there are neither views nor commits of several tables.
        return RestCall.ok(config.set("endpoints", RestCall.array(endpoints)));
    }

    private static Response error(Request request, Failure failure) {
        String message = failure.message();
        if (failure.reason().isEmpty()) {
            boolean isRead = request.isRead();
            return failure.isTransient()
                    ? error(503, isRead ? "ServiceUnavailableException" : "CommitStateUnknownException", message)
                    : error(500, isRead ? "ServiceFailureException" : "CommitStateUnknownException", message);
        }
        return switch (failure.reason().get()) {
            case INVALID -> error(400, "BadRequestException", message);
            case UNAUTHENTICATED ->
                error(401, "NotAuthorizedException", message).header("WWW-Authenticate", "Bearer");
            case FORBIDDEN -> error(403, "ForbiddenException", message);
            case NO_BUCKET -> error(404, "NoSuchWarehouseException", message);
            case NO_NAMESPACE -> error(404, "NoSuchNamespaceException", message);
            case NO_TABLE -> error(404, "NoSuchTableException", message);
            case NO_VIEW -> error(404, "NoSuchViewException", message);
            case NOT_FOUND -> error(404, "NotFoundException", message);
            case UNSUPPORTED -> error(406, "UnsupportedOperationException", message);
            case ALREADY_EXISTS -> error(409, "AlreadyExistsException", message);
            case NOT_EMPTY -> error(409, "NamespaceNotEmptyException", message);
            case CONFLICT -> error(409, "CommitFailedException", message);
        };
    }

    static Response error(int status, String type, String message) {
        ObjectNode body = RestCall.object();
        body.putObject("error").put("message", message).put("type", type).put("code", status);
        return Response.json(status, body.toString());
    }
}
