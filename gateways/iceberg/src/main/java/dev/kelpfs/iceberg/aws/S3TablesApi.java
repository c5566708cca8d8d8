package dev.kelpfs.iceberg.aws;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.access.Caller;
import dev.kelpfs.iceberg.access.Callers;
import dev.kelpfs.iceberg.access.TableAccess;
import dev.kelpfs.iceberg.aws.Operations.Operation;
import dev.kelpfs.iceberg.route.Admission;
import dev.kelpfs.iceberg.route.Failure;
import dev.kelpfs.iceberg.route.Failure.ErrorType;
import dev.kelpfs.iceberg.route.Router;
import dev.kelpfs.iceberg.table.TableChange;
import dev.kelpfs.iceberg.table.Tables;
import dev.kelpfs.s3.monitoring.RequestContext;
import dev.kelpfs.s3.table.TableContext;
import dev.kelpfs.tables.TableCatalog;
import dev.kelpfs.tables.TableException.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Serves the S3 Tables API. Thread-safe.
 *
 * <p>Source: https://docs.aws.amazon.com/AmazonS3/latest/API/API_Operations_Amazon_S3_Tables.html.
 */
public final class S3TablesApi {
    private final Admission admission;
    private final Callers callers;
    private final TableAccess access;
    private final Operations operations = new Operations();

    public S3TablesApi(TableContext context, Callers callers, TableAccess access, Tables tables) {
        TableCatalog catalog = context.catalog();
        this.admission = new Admission(context);
        this.callers = callers;
        this.access = access;
        new BucketOperations(catalog).addTo(operations);
        new TableOperations(catalog, tables).addTo(operations);
        new SettingOperations(catalog).addTo(operations);
    }

    public Response handle(RequestContext exchange) {
        try {
            return admission.withBody(exchange.request(), body -> handle(exchange, body));
        } catch (Exception e) {
            Failure failure = Failure.of(exchange.request(), e);
            ErrorType error = errorType(failure);
            exchange.rejected(error.name());
            return Response.json(error.status(), JsonObject.of(json -> json.put("message", failure.message())))
                    .header("x-amzn-ErrorType", error.name());
        }
    }

    private Response handle(RequestContext exchange, byte[] body) throws IOException {
        Request request = exchange.request();
        Caller caller = callers.authenticate(request, body);
        Router.Match<Operation> route = operations
                .find(request)
                .orElseThrow(() ->
                        Reason.UNSUPPORTED.failure(request.method() + " " + request.path() + " is not supported"));
        exchange.call(route.handler().action().toString(), Optional.of(caller.identity()));
        JsonNode json = TableChange.checked(
                () -> JsonTree.object(body.length == 0 ? "{}" : new String(body, StandardCharsets.UTF_8)));
        Map<String, String> variables =
                AwsCall.variables(request, route.handler().action(), route.variables());
        AwsCall call = new AwsCall(request, json, variables, caller, access);
        if (variables.isEmpty()) admission.enter(exchange);
        else admission.enter(exchange, call.resource().bucket());
        return route.handler().handler().handle(call);
    }

    private static ErrorType errorType(Failure failure) {
        if (failure.reason().isEmpty())
            return new ErrorType(failure.isTransient() ? 503 : 500, "InternalServerErrorException");
        return switch (failure.reason().get()) {
            case INVALID -> new ErrorType(400, "BadRequestException");
            case UNAUTHENTICATED -> new ErrorType(403, "ForbiddenException");
            case FORBIDDEN -> new ErrorType(403, "AccessDeniedException");
            case NO_BUCKET, NO_NAMESPACE, NO_TABLE, NO_VIEW, NOT_FOUND -> new ErrorType(404, "NotFoundException");
            case ALREADY_EXISTS, NOT_EMPTY, CONFLICT -> new ErrorType(409, "ConflictException");
            case THROTTLED -> new ErrorType(429, "TooManyRequestsException");
            case UNSUPPORTED -> new ErrorType(501, "NotImplementedException");
        };
    }
}
