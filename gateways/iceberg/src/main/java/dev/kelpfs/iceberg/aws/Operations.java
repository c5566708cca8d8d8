package dev.kelpfs.iceberg.aws;

import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.access.TableAction;
import dev.kelpfs.iceberg.route.Router;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The routes of the S3 Tables API. Thread-safe once all have been added. */
final class Operations {
    private final Router<Operation> router = new Router<>();

    /** Handles an operation that has a result. */
    @FunctionalInterface
    interface Query {
        JsonNode handle(AwsCall call) throws IOException;
    }

    /** Handles an operation without a result. */
    @FunctionalInterface
    interface Command {
        void handle(AwsCall call) throws IOException;
    }

    @FunctionalInterface
    interface Handler {
        Response handle(AwsCall call) throws IOException;
    }

    /** An operation and the action that names it in logs. Its handler checks the permissions. */
    record Operation(TableAction action, Handler handler) {}

    void query(String route, TableAction action, Query query) {
        router.add(
                route,
                new Operation(
                        action, call -> Response.json(200, query.handle(call).toString())));
    }

    void command(String route, TableAction action, int status, Command command) {
        router.add(route, new Operation(action, call -> {
            command.handle(call);
            return status == 204 ? Response.of(status) : Response.json(status, "{}");
        }));
    }

    Optional<Router.Match<Operation>> find(Request request) {
        return router.find(request);
    }
}
